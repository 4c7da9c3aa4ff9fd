package kafkaadmin

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/magiconair/properties"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl/plain"
	"github.com/twmb/franz-go/pkg/sasl/scram"

	"mirrorsim/scenarios/format"
)

// clientConfig is a Kafka client properties file. Its errors never quote a whole value: after a stray backslash, any value can
// include the secret on the next line.
type clientConfig struct {
	path   string
	text   []byte
	values map[string]string
}

// securityOptions returns the TLS and SASL options of a client properties file. Other properties are ignored.
func securityOptions(path string) (opts []kgo.Opt, err error) {
	c := &clientConfig{path: path}
	if c.text, err = os.ReadFile(path); err != nil {
		return nil, err
	}
	// The library does not continue a line that ends in CRLF.
	c.text = bytes.ReplaceAll(bytes.TrimPrefix(c.text, []byte("\ufeff")), []byte("\r\n"), []byte("\n"))
	p, err := (&properties.Loader{Encoding: properties.ISO_8859_1, DisableExpansion: true}).LoadBytes(c.text) // as Java reads it
	if err != nil || bytes.IndexByte(c.text, 0) >= 0 {
		return nil, &format.SyntaxError{File: path, Line: 1, Message: "not a Java properties file, or one with a malformed escape"}
	}
	c.values = p.Map()
	if c.get("config.providers") != "" {
		return nil, c.errorAt("config.providers", "is not supported: write the values into the file")
	}
	protocol, err := c.choice("security.protocol", "PLAINTEXT", "PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL")
	if err != nil {
		return nil, err
	}
	if strings.HasPrefix(protocol, "SASL") {
		opt, err := c.sasl()
		if err != nil {
			return nil, err
		}
		opts = append(opts, opt)
	}
	if strings.HasSuffix(protocol, "SSL") {
		config, err := c.tls()
		if err != nil {
			return nil, err
		}
		opts = append(opts, kgo.DialTLSConfig(config))
	}
	return opts, nil
}

func (c *clientConfig) get(key string) string { return strings.TrimSpace(c.values[key]) }

// errorAt returns an error for the line that sets key, or for the first line.
func (c *clientConfig) errorAt(key, message string, want ...string) error {
	e := &format.SyntaxError{File: c.path, Line: 1, Message: key + " " + message, Want: want}
	if at := regexp.MustCompile(`(?m)^[ \t]*`+regexp.QuoteMeta(key)+`[\s=:]`).FindAllIndex(c.text, -1); at != nil {
		e.Line += bytes.Count(c.text[:at[len(at)-1][0]], []byte("\n"))
	}
	return e
}

var firstWord = regexp.MustCompile(`^[\w-]{0,30}`)

// choice returns a value that must be one of a list. The fallback is Kafka's default.
func (c *clientConfig) choice(key, fallback string, supported ...string) (string, error) {
	value := strings.ToUpper(c.get(key))
	name := firstWord.FindString(value)
	if value == "" {
		value, name = fallback, "defaults to "+fallback+", which"
	}
	switch {
	case slices.Contains(supported, value):
		return value, nil
	case slices.Contains(supported, name):
		return "", c.errorAt(key, "has text after "+name)
	}
	return "", c.errorAt(key, name+" is not supported", supported...)
}

var jaasOption = regexp.MustCompile(`([\w.]+)\s*=\s*(?:"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'|([^\s;"']+))`)

func (c *clientConfig) sasl() (kgo.Opt, error) {
	mechanism, err := c.choice("sasl.mechanism", "GSSAPI", "PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512")
	if err != nil {
		return nil, err
	}
	options := map[string]string{}
	for _, m := range jaasOption.FindAllStringSubmatch(c.get("sasl.jaas.config"), -1) {
		options[m[1]] = strings.NewReplacer(`\\`, `\`, `\"`, `"`, `\'`, `'`).Replace(m[2] + m[3] + m[4])
	}
	user, password := options["username"], options["password"]
	if user == "" || password == "" {
		return nil, c.errorAt("sasl.jaas.config", "needs a username and a password")
	}
	token, _ := strconv.ParseBool(options["tokenauth"]) // false if absent
	switch auth := (scram.Auth{User: user, Pass: password, IsToken: token}); mechanism {
	case "SCRAM-SHA-256":
		return kgo.SASL(auth.AsSha256Mechanism()), nil
	case "SCRAM-SHA-512":
		return kgo.SASL(auth.AsSha512Mechanism()), nil
	}
	return kgo.SASL(plain.Auth{User: user, Pass: password}.AsMechanism()), nil
}

func (c *clientConfig) tls() (*tls.Config, error) {
	config := &tls.Config{}
	key, text, err := c.store("ssl.truststore", "certificates")
	if err != nil {
		return nil, err
	}
	if key != "" {
		if config.RootCAs = x509.NewCertPool(); !config.RootCAs.AppendCertsFromPEM(text) {
			return nil, c.errorAt(key, "has no PEM certificate")
		}
	}
	if key, text, err = c.store("ssl.keystore", "key", "certificate.chain"); err != nil {
		return nil, err
	}
	if key != "" {
		pair, err := tls.X509KeyPair(text, text)
		if err != nil {
			return nil, c.errorAt(key, "needs a PEM certificate chain and its private key; an encrypted key is not supported")
		}
		config.Certificates = []tls.Certificate{pair}
	}
	if algorithm, set := c.values["ssl.endpoint.identification.algorithm"]; set && strings.TrimSpace(algorithm) == "" {
		// As in Kafka, this skips the host name and still verifies the chain. Go needs a callback for that.
		config.InsecureSkipVerify = true
		config.VerifyConnection = func(s tls.ConnectionState) error {
			o := x509.VerifyOptions{Roots: config.RootCAs, Intermediates: x509.NewCertPool()}
			for _, cert := range s.PeerCertificates[1:] {
				o.Intermediates.AddCert(cert)
			}
			if _, err := s.PeerCertificates[0].Verify(o); err != nil {
				return &tls.CertificateVerificationError{Err: err}
			}
			return nil
		}
	}
	return config, nil
}

var pemBlock = regexp.MustCompile(`(-----BEGIN [A-Z ]+-----)([^-]*)(-----END [A-Z ]+-----)`)

// store returns the PEM text of a trust store or key store and the property that gave it, which is empty if there is no store.
func (c *clientConfig) store(prefix string, inline ...string) (key string, text []byte, err error) {
	for _, name := range inline {
		if value := c.get(prefix + "." + name); value != "" {
			key = prefix + "." + name
			for _, m := range pemBlock.FindAllStringSubmatch(value, -1) { // a continued property has lost its line breaks
				text = fmt.Appendf(text, "%s\n%s\n%s\n", m[1], strings.Join(strings.Fields(m[2]), ""), m[3])
			}
		}
	}
	if location := c.get(prefix + ".location"); key == "" && location != "" {
		key = prefix + ".location"
		text, err = os.ReadFile(location)
	}
	if key == "" {
		return "", nil, nil
	}
	if _, err := c.choice(prefix+".type", "JKS", "PEM"); err != nil {
		return "", nil, err
	}
	if err != nil {
		return "", nil, c.errorAt(key, fmt.Sprint("cannot be read: ", errors.Unwrap(err)))
	}
	return key, text, nil
}
