package admin

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"
)

// fixture returns the CA of the stores that testdata/stores.sh wrote, and the key that it signed for CN=broker.test.
func fixture() (*x509.CertPool, tls.Certificate) {
	roots, s := x509.NewCertPool(), store{password: "hunter2", withKey: true}
	roots.AppendCertsFromPEM(must(os.ReadFile("testdata/ca.pem")))
	must(0, s.read(must(os.ReadFile("testdata/key.p12"))))
	return roots, must(tls.X509KeyPair(s.text, s.text))
}

// The broker requires a client certificate, so each reading shows that both stores work.
func TestStoresOfKeytool(t *testing.T) {
	roots, pair := fixture()
	config := &tls.Config{Certificates: []tls.Certificate{pair}, ClientCAs: roots, ClientAuth: tls.RequireAndVerifyClientCert}
	address := (&fakeBroker{tls: config}).listen(t)
	trust := func(file string) string {
		return "ssl.truststore.password=hunter2\nssl.truststore.location=testdata/" + file + "\n"
	}
	key := func(file string) string {
		return "ssl.keystore.password=hunter2\nssl.keystore.location=testdata/" + file + "\n"
	}
	const anyHost, keyPassword = "ssl.endpoint.identification.algorithm=\n", "ssl.key.password=hunter2-key\n"
	stranger, _ := Certificate("127.0.0.1")
	encrypted := continued(string(must(os.ReadFile("testdata/pbes2.pem"))))
	for name, c := range map[string]struct{ text, want string }{
		"JKS": {anyHost + trust("trust.jks") + key("both.jks") + keyPassword, ""},
		"JKS named PKCS12": {
			anyHost + trust("both.jks") + key("both.jks") + keyPassword + "ssl.keystore.type=PKCS12\nssl.truststore.type=pkcs12",
			"",
		},
		"JKS without a password":   {anyHost + "ssl.truststore.location=testdata/trust.jks\n" + key("key.p12"), ""},
		"PKCS12":                   {anyHost + trust("trust.p12") + key("key.p12"), ""},
		"PKCS12 of Java 8":         {anyHost + trust("legacy.p12") + key("key.p12"), ""},
		"one PKCS12 file for both": {anyHost + trust("both.p12") + key("both.p12"), ""},
		"encrypted PEM":            {anyHost + trust("ca.pem") + key("pbes2.pem") + keyPassword + "ssl.keystore.type=PEM", ""},
		"encrypted PEM, inline":    {anyHost + trust("ca.pem") + keyPassword + "ssl.keystore.type=PEM\nssl.keystore.key=" + encrypted, ""},
		"no key":                   {anyHost + trust("trust.jks"), "accepted the connection"},
		"another host":             {trust("trust.jks") + key("key.p12"), "x509: cannot validate certificate for 127.0.0.1"},
		"any host, another issuer": {anyHost + key("key.p12") + "ssl.truststore.certificates=" + continued(stranger), "unknown authority"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			_, err := must(NewClient(t.Context(), []string{address}, WriteFile(t, "p", "security.protocol=SSL\n"+c.text))).Sample(t.Context())
			if (err == nil) != (c.want == "") || errors.Is(err, ErrNoAnswer) || err != nil && !strings.Contains(err.Error(), c.want) {
				t.Errorf("got %v, want %q", err, c.want)
			}
		})
	}
}

func TestTrustStoresThatKafkaLoads(t *testing.T) {
	for name, c := range map[string]struct{ file, password, want string }{
		"no password":                {"passwordless.p12", "changeit", ""},
		"no MAC, encrypted":          {"nomac.p12", "testpass", ""},
		"no MAC, wrong password":     {"nomac.p12", "hunter2", "cannot be read"},
		"JCEKS":                      {"trust.jceks", "hunter2\nssl.truststore.type=JCEKS", ""},
		"wrong JCEKS password":       {"trust.jceks", "changeit", "the password is wrong"},
		"JCEKS with a secret key":    {"secret.jceks", "hunter2", "keytool -list -rfc -keystore 'testdata/secret.jceks' >"},
		"PKCS12 with a secret key":   {"secret.p12", "hunter2", "keytool -list -rfc -keystore 'testdata/secret.p12' >"},
		"ISO 8859-1":                 {"umlaut.jks", `gr\u00FC\u00DFe2026`, ""},
		"beyond ISO 8859-1":          {"euro.jks", `hunter\u20AC`, ""},
		"negative serial":            {"negative.p12", "changeit", ""},
		"wrong JKS password":         {"umlaut.jks", `gr\u00F6\u00DFe2026`, "the password is wrong"},
		"only the low byte is right": {"euro.jks", `hunter\u00AC`, "the password is wrong"},
		"MAC and no password":        {"trust.p12", "", "needs its password"},
		"no store":                   {"stores.sh", "", "neither JKS nor PEM"},
		"another type":               {"trust.jks", "hunter2\nssl.truststore.type=BCFKS", "BCFKS is not supported"},
		"wrong PKCS12 password":      {"negative.p12", "hunter2", "password incorrect"},
	} {
		t.Run(name, func(t *testing.T) {
			text := "security.protocol=SSL\nssl.truststore.location=testdata/" + c.file + "\nssl.truststore.password=" + c.password
			_, _, err := securityOptions(WriteFile(t, "p", text))
			if (err == nil) != (c.want == "") || err != nil && !strings.Contains(err.Error(), c.want) {
				t.Errorf("got %v, want %q", err, c.want)
			}
			conversion := "keytool -list -rfc -keystore 'testdata/" + c.file + "' > converted.pem"
			if err != nil && !strings.Contains(err.Error(), conversion) {
				t.Errorf("got %v, want the command %s", err, conversion)
			}
		})
	}
}

// Windows PowerShell writes UTF-16 when it runs the command that converts a store.
func TestPropertiesAndPEMInUTF16(t *testing.T) {
	encode := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String
	store := WriteFile(t, "ca.pem", must(encode(string(must(os.ReadFile("testdata/ca.pem"))))))
	text := "security.protocol=SSL\r\nssl.truststore.location=" + filepath.ToSlash(store) + "\r\n"
	if _, _, err := securityOptions(WriteFile(t, "p", must(encode(text)))); err != nil {
		t.Error(err)
	}
	_, _, err := securityOptions(WriteFile(t, "p", must(encode(text+"ssl.keystore.type=\x00"))))
	if err == nil || !strings.Contains(err.Error(), "p:3: the file has a NUL byte") {
		t.Errorf("got %v, want the NUL byte of line 3", err)
	}
}

func TestCommonName(t *testing.T) {
	roots, pair := fixture()
	with := func(change func(*x509.Certificate)) *x509.Certificate {
		c := *pair.Leaf
		change(&c)
		return &c
	}
	stranger, _ := Certificate("127.0.0.1")
	block, _ := pem.Decode([]byte(stranger))
	for name, c := range map[string]struct {
		certificate *x509.Certificate
		host        string
		valid       bool
	}{
		"no SAN":            {pair.Leaf, "broker.test", true},
		"another name":      {pair.Leaf, "other.test", false},
		"an IP SAN":         {with(func(c *x509.Certificate) { c.IPAddresses = []net.IP{{127, 0, 0, 1}} }), "broker.test", true},
		"a DNS SAN":         {with(func(c *x509.Certificate) { c.DNSNames = []string{"other.test"} }), "broker.test", false},
		"an address as CN":  {with(func(c *x509.Certificate) { c.Subject.CommonName = "127.0.0.1" }), "127.0.0.1", false},
		"an unknown issuer": {must(x509.ParseCertificate(block.Bytes)), "test", false},
	} {
		if err := verify([]*x509.Certificate{c.certificate}, roots, c.host, false); (err == nil) != c.valid {
			t.Errorf("%s: %v", name, err)
		}
	}
}
