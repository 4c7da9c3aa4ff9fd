package admin

import (
	"bytes"
	"cmp"
	"crypto"
	"crypto/sha1"
	"crypto/x509"
	"encoding/base64"
	"encoding/binary"
	"encoding/pem"
	"errors"
	"regexp"
	"slices"
	"unicode/utf16"

	"github.com/pavlo-v-chernykh/keystore-go/v4"
	"github.com/youmark/pkcs8"
	"golang.org/x/text/encoding/charmap"
	"software.sslmate.com/src/go-pkcs12"

	"mirrorsim/scenarios/wording"
)

// store converts a trust store or key store to unencrypted PEM.
type store struct {
	password, keyPassword string
	withKey               bool
	text                  []byte
}

func (s *store) add(kind string, der []byte) {
	s.text = append(s.text, pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: der})...)
}

// pemBlock does not need line breaks, which a continued property has lost.
var pemBlock = regexp.MustCompile(`-----BEGIN ([A-Z ]+)-----([^-]*)-----END [A-Z ]+-----`)

const jksMagic = "\xfe\xed\xfe\xed"

func isJCEKS(data []byte) bool { return bytes.HasPrefix(data, []byte("\xce\xce\xce\xce")) }

// conversion returns the keytool command that writes a store's file in a form that read accepts.
func (s *store) conversion(path string) string {
	from := wording.SingleQuoted(path)
	if s.withKey {
		return "keytool -importkeystore -srckeystore " + from + " -srcalias ALIAS -destkeystore converted.p12 -deststoretype PKCS12"
	}
	return "keytool -list -rfc -keystore " + from + " > converted.pem"
}

// unsupportedError is the error for a store that Java may be able to read.
type unsupportedError struct{ error }

// read recognizes the format by content, since Java reads JKS and PKCS12 under either type name.
func (s *store) read(data []byte) error {
	if bytes.HasPrefix(data, []byte(jksMagic)) || isJCEKS(data) {
		return s.readJKS(data)
	} else if !pemBlock.Match(data) {
		return s.readPKCS12(data)
	}
	for _, m := range pemBlock.FindAllSubmatch(data, -1) {
		der, _ := base64.StdEncoding.AppendDecode(nil, bytes.Join(bytes.Fields(m[2]), nil)) // a damaged block does not parse
		if string(m[1]) == "ENCRYPTED PRIVATE KEY" && s.withKey {
			key, err := pkcs8.ParsePKCS8PrivateKey(der, []byte(s.keyPassword))
			if err != nil {
				return errors.New("ssl.key.password is wrong, or the key uses PBES1, which is not supported: " +
					"convert it with openssl pkcs8 -topk8 -v2 aes256")
			}
			der, _ = x509.MarshalPKCS8PrivateKey(key) // it was parsed from that form
		}
		s.add(string(m[1]), der)
	}
	return nil
}

// readJKS takes the first key of a key store. JCEKS differs from JKS only in its magic number and its keys.
func (s *store) readJKS(data []byte) error {
	jks := keystore.New(keystore.WithOrderedAliases(), keystore.WithCaseExactAliases())
	// The library checks the digest last, and only for ISO 8859-1 passwords. As in Java, a store without a password skips that check.
	rest := bytes.NewReader(append([]byte(jksMagic), data[len(jksMagic):]...))
	err := jks.Load(rest, nil)
	unreadable := err != nil && err.Error() != "got invalid digest"
	if isJCEKS(data) && (unreadable || s.withKey) {
		return unsupportedError{errors.New("the keys of a JCEKS store are not supported")}
	}
	if unreadable || s.password != "" && !signedWith(s.password, data[:len(data)-rest.Len()]) {
		return errors.New("the password is wrong, or the file is damaged")
	}
	keyPassword, err := charmap.ISO8859_1.NewEncoder().String(cmp.Or(s.keyPassword, s.password))
	if err != nil && s.withKey {
		return errors.New("the password of a JKS key must be in ISO 8859-1: change it with keytool -keypasswd")
	}
	for _, alias := range jks.Aliases() {
		chain, _ := jks.GetPrivateKeyEntryCertificateChain(alias) // nil for a trusted certificate
		if trusted, err := jks.GetTrustedCertificateEntry(alias); err == nil && !s.withKey {
			s.add("CERTIFICATE", trusted.Certificate.Content)
		}
		for _, c := range chain {
			s.add("CERTIFICATE", c.Content)
		}
		if entry, err := jks.GetPrivateKeyEntry(alias, []byte(keyPassword)); err == nil && s.withKey {
			s.add("PRIVATE KEY", entry.PrivateKey)
			break
		}
	}
	return nil
}

// signedWith reports whether a JKS file ends with the digest of a password, as in Java's JavaKeyStore.getPreKeyedHash.
func signedWith(password string, jks []byte) bool {
	signed, _ := binary.Append(nil, binary.BigEndian, utf16.Encode([]rune(password))) // a slice of integers always encodes
	digest := sha1.Sum(slices.Concat(signed, []byte("Mighty Aphrodite"), jks[:len(jks)-sha1.Size]))
	return bytes.HasSuffix(jks, digest[:])
}

func (s *store) readPKCS12(data []byte) error {
	key, first, list, err := pkcs12.DecodeChain(data, s.password)
	if err != nil && err.Error() == "pkcs12: no MAC in data" { // Java accepts that, and still decrypts with the password
		data = withMAC(data, s.password)
		key, first, list, err = pkcs12.DecodeChain(data, s.password)
	}
	if signer, ok := key.(crypto.Signer); ok {
		list = append([]*x509.Certificate{first}, list...)
		public := signer.Public().(interface{ Equal(crypto.PublicKey) bool })
		own := max(0, slices.IndexFunc(list, func(c *x509.Certificate) bool { return public.Equal(c.PublicKey) }))
		list = slices.Concat(list[own:], list[:own]) // trusted certificates may precede the key's chain
		der, _ := x509.MarshalPKCS8PrivateKey(key)   // it was parsed from that form
		s.add("PRIVATE KEY", der)
	} else if !s.withKey {
		list, err = pkcs12.DecodeTrustStore(data, s.password)
	}
	if err != nil {
		wrongPassword := errors.Is(err, pkcs12.ErrIncorrectPassword) || errors.Is(err, pkcs12.ErrDecryption)
		if wrongPassword && s.password == "" {
			return errors.New("this PKCS12 store needs its password, and none is set")
		}
		if err = errors.New("it is neither JKS nor PEM, and as PKCS12: " + err.Error()); wrongPassword {
			return err
		}
		return unsupportedError{err}
	}
	for _, c := range list {
		s.add("CERTIFICATE", c.Raw)
	}
	return nil
}
