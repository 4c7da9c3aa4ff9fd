package admin

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/magiconair/properties"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl/plain"
	"github.com/twmb/franz-go/pkg/sasl/scram"

	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/textfile"
)

// clientConfig is a Kafka client properties file. Its errors never quote a whole value: after a stray backslash, any value can
// include the secret on the next line.
type clientConfig struct {
	path   string
	text   []byte
	values map[string]string
}

// maxFileBytes bounds a properties file, a trust store and a key store.
const maxFileBytes = 16 << 20

// continuation matches an escaped line end. Its group matches text whose backslashes do not continue a line.
var continuation = regexp.MustCompile(`(?m)(^[ \t\f]*[#!].*|\\\\)|\\(?:\n[ \t\f]*|\z)`)

// securityOptions returns the SASL option of a client properties file, and the dialer for its TLS settings.
func securityOptions(path string) (opts []kgo.Opt, dial dialFunc, err error) {
	c := &clientConfig{path: path}
	if c.text, err = textfile.ReadFile(path, maxFileBytes); err != nil {
		return nil, nil, err
	}
	c.text, err = io.ReadAll(textfile.Text(bytes.NewReader(c.text)))
	if undecodable, ok := errors.AsType[*textfile.Error](err); ok {
		return nil, nil, &format.SyntaxError{File: path, Line: undecodable.Line, Message: undecodable.Message}
	}
	c.text = []byte(strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(string(c.text)))
	// Java reads ISO 8859-1, and continues any line. The library continues only values.
	loader := &properties.Loader{Encoding: properties.ISO_8859_1, DisableExpansion: true}
	p, err := loader.LoadBytes(continuation.ReplaceAll(c.text, []byte("$1")))
	if err != nil {
		return nil, nil, &format.SyntaxError{File: path, Line: 1, Message: "not a Java properties file, or one with a malformed escape"}
	}
	c.values = p.Map()
	if c.get("config.providers") != "" {
		return nil, nil, c.errorAt("config.providers", "is not supported: write the values into the file")
	}
	protocol, err := c.choice("security.protocol", "PLAINTEXT", "PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL")
	opts, dial = []kgo.Opt{kgo.SASL()}, dialer.DialContext // plaintext
	if err == nil && strings.HasPrefix(protocol, "SASL") {
		opts[0], err = c.sasl()
	}
	if err == nil && strings.HasSuffix(protocol, "SSL") {
		dial, err = c.tls()
	}
	return opts, dial, cmp.Or(err, c.checkNames(p.Keys()))
}

// securityProperties are the accepted names. The last two have no effect: like Kafka by default, Go offers TLS 1.2 and 1.3.
var securityProperties = []string{
	"security.protocol", "sasl.mechanism", "sasl.jaas.config",
	"ssl.truststore.type", "ssl.truststore.location", "ssl.truststore.password", "ssl.truststore.certificates",
	"ssl.keystore.type", "ssl.keystore.location", "ssl.keystore.password", "ssl.keystore.key", "ssl.keystore.certificate.chain",
	"ssl.key.password", "ssl.endpoint.identification.algorithm",
	"ssl.protocol", "ssl.enabled.protocols",
}

var securityName = regexp.MustCompile(`^(security|sasl|ssl)\.[\w.]+$`)

// checkNames refuses a security property that is misspelt or not supported, under any protocol. Other properties, such as client.id,
// are ignored. So is a name without a value, which may be a line whose secret has run into the name.
func (c *clientConfig) checkNames(keys []string) error {
	for _, key := range keys {
		if securityName.MatchString(key) && c.get(key) != "" && !slices.Contains(securityProperties, key) {
			return c.errorAt(key, "is not supported: correct or remove it")
		}
	}
	return nil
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

// Kafka splits a JAAS entry with Java's StreamTokenizer, for which a single slash also starts a comment.
var (
	jaasComment = regexp.MustCompile(`("(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*')|(?s:/\*.*?\*/)|//.*|\B/.*`) // or a string, to keep
	jaasOption  = regexp.MustCompile(`([\w.]+)["']?\s*=\s*(?:"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'|([^\s;"']+))`)
	jaasEscapes = strings.NewReplacer(`\\`, `\`, `\a`, "\a", `\b`, "\b", `\f`, "\f", `\n`, "\n", `\r`, "\r", `\t`, "\t", `\v`, "\v", `\`, "")
)

func (c *clientConfig) sasl() (kgo.Opt, error) {
	mechanism, err := c.choice("sasl.mechanism", "GSSAPI", "PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512")
	if err != nil {
		return nil, err
	}
	options := map[string]string{}
	for _, m := range jaasOption.FindAllStringSubmatch(jaasComment.ReplaceAllString(c.get("sasl.jaas.config"), "$1 "), -1) {
		options[m[1]] = jaasEscapes.Replace(m[2]+m[3]) + m[4]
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

func (c *clientConfig) tls() (dialFunc, error) {
	config := &tls.Config{}
	key, text, err := c.store("ssl.truststore", "certificates")
	if err != nil {
		return nil, err
	}
	if pool := x509.NewCertPool(); pool.AppendCertsFromPEM(text) {
		config.RootCAs = pool
	} else if key != "" {
		return nil, c.errorAt(key, "has no certificate")
	}
	if key, text, err = c.store("ssl.keystore", "key", "certificate.chain"); err != nil {
		return nil, err
	}
	if key != "" {
		pair, err := tls.X509KeyPair(text, text)
		if err != nil {
			return nil, c.errorAt(key, "needs a certificate chain, its private key, and the right ssl.key.password")
		}
		config.Certificates = []tls.Certificate{pair}
	}
	algorithm, set := c.values["ssl.endpoint.identification.algorithm"]
	return func(ctx context.Context, network, address string) (net.Conn, error) {
		config := config.Clone()
		config.ServerName, _, _ = net.SplitHostPort(address) // the dialer reports a malformed one
		config.InsecureSkipVerify, config.VerifyConnection = true, func(s tls.ConnectionState) error {
			return verify(s.PeerCertificates, config.RootCAs, config.ServerName, set && strings.TrimSpace(algorithm) == "")
		}
		return (&tls.Dialer{NetDialer: dialer, Config: config}).DialContext(ctx, network, address)
	}, nil
}

// verify replaces Go's check with Java's: the chain is checked even if the host name is not, and a certificate without DNS names
// is valid for its common name.
func verify(chain []*x509.Certificate, roots *x509.CertPool, host string, anyHost bool) error {
	leaf, o := *chain[0], x509.VerifyOptions{Roots: roots, Intermediates: x509.NewCertPool()}
	for _, c := range chain[1:] {
		o.Intermediates.AddCert(c)
	}
	if _, err := leaf.Verify(o); err != nil || anyHost {
		return err
	}
	if len(leaf.DNSNames) == 0 {
		leaf.DNSNames = []string{leaf.Subject.CommonName}
	}
	return leaf.VerifyHostname(host)
}

// store returns the PEM text of a trust store or key store and the property that gave it, which is empty if there is no store.
func (c *clientConfig) store(prefix string, inline ...string) (key string, data []byte, err error) {
	for _, name := range inline {
		if value := c.get(prefix + "." + name); value != "" {
			key, data = prefix+"."+name, append(data, value...)
		}
	}
	if key == "" {
		if key = prefix + ".location"; c.get(key) == "" {
			return "", nil, nil
		} else if data, err = textfile.ReadFile(c.get(key), maxFileBytes); err != nil {
			return "", nil, c.errorAt(key, fmt.Sprint("cannot be read: ", errors.Unwrap(err)))
		}
	}
	s := store{password: c.get(prefix + ".password"), keyPassword: c.get("ssl.key.password"), withKey: prefix == "ssl.keystore"}
	inFile := key == prefix+".location"
	if _, err := c.choice(prefix+".type", "JKS", "JKS", "PKCS12", "PEM", "JCEKS"); err != nil {
		if refusal, ok := errors.AsType[*format.SyntaxError](err); ok && inFile && !s.withKey {
			refusal.Message += "; add its -storetype and provider to this command, which converts it: " + s.conversion(c.get(key))
		}
		return "", nil, err
	}
	if err := s.read(textfile.ToUTF8(data)); err != nil {
		// Java reads a trust store without its password, so one that seems to have a wrong password may be convertible too.
		if inFile && (!s.withKey || errors.As(err, new(unsupportedError))) {
			err = fmt.Errorf("%w; convert it with: %s", err, s.conversion(c.get(key)))
		}
		return "", nil, c.errorAt(key, fmt.Sprint("cannot be read: ", err))
	}
	return key, s.text, nil
}
