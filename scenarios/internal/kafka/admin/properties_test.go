package admin

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"math/big"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl"
)

// Certificate returns a self-signed certificate for an IP address, and its key, in PEM.
func Certificate(ip string) (certificate, key string) {
	private := must(ecdsa.GenerateKey(elliptic.P256(), rand.Reader))
	c := &x509.Certificate{SerialNumber: big.NewInt(1), NotAfter: time.Now().Add(24 * time.Hour), IPAddresses: []net.IP{net.ParseIP(ip)}}
	c.Subject.CommonName = "test"
	encode := func(kind string, der []byte) string {
		return string(pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: der}))
	}
	return encode("CERTIFICATE", must(x509.CreateCertificate(rand.Reader, c, c, private.Public(), private))),
		encode("PRIVATE KEY", must(x509.MarshalPKCS8PrivateKey(private)))
}

// WriteFile returns the path of a new file.
func WriteFile(t *testing.T, name, text string) string {
	path := filepath.Join(t.TempDir(), name)
	must(0, os.WriteFile(path, []byte(text), 0o600))
	return path
}

func continued(text string) string {
	return strings.ReplaceAll(strings.TrimSpace(text), "\n", " \\\n  ") + "\n"
}

const login = `sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="ops" password="hunter2";` + "\n"

func TestRefusedProperties(t *testing.T) {
	certificate, key := Certificate("127.0.0.1")
	const withSASL, withTLS = "security.protocol=SASL_SSL\n", "security.protocol=SSL\n"
	for _, c := range []struct{ text, want string }{
		{withSASL + login + "sasl.mechanism=OAUTHBEARER\n", ":3: sasl.mechanism OAUTHBEARER is not supported"},
		{withSASL + login + "sasl.mechanism = AWS_MSK_IAM\n", "AWS_MSK_IAM is not supported"},
		{withSASL + login, "defaults to GSSAPI, which is not supported"},
		{withSASL + "sasl.mechanism=PLAIN \\\n" + login, ":2: sasl.mechanism has text after PLAIN"},
		{withSASL + "sasl.mechanism=PLAIN\nsasl.jaas.config=M required password=hunter2;", ":3: sasl.jaas.config needs a username"},
		{"security.protocol=TLS", ":1: security.protocol TLS is not supported"},
		{
			withTLS + "ssl.truststore.location=testdata/trust.jks\nssl.truststore.password=hunter2x",
			":2: ssl.truststore.location cannot be read: the password is wrong",
		},
		{withTLS + "ssl.truststore.location=testdata/trust.p12\nssl.truststore.password=hunter2x", "password incorrect"},
		{withTLS + "ssl.keystore.location=testdata/both.jks\nssl.keystore.password=hunter2", "the right ssl.key.password"},
		{withTLS + "ssl.keystore.location=testdata/trust.jks\nssl.keystore.password=hunter2", "its private key"},
		{withTLS + "ssl.keystore.location=testdata/pbes2.pem\nssl.key.password=hunter2", "ssl.key.password is wrong"},
		{withTLS + "ssl.keystore.location=testdata/pbes1.pem\nssl.key.password=hunter2-key", "PBES1, which is not supported"},
		{withTLS + "ssl.keystore.type=BCFKS\nssl.keystore.location=testdata/key.p12", ":2: ssl.keystore.type BCFKS is not supported"},
		{withTLS + "ssl.keystore.type=JCEKS\nssl.keystore.location=testdata/secret.jceks", "convert it with: keytool -importkeystore"},
		{
			withTLS + "ssl.truststore.type=PEM\nssl.truststore.location=none\\\nssl.key.password=hunter2",
			":3: ssl.truststore.location cannot be read",
		},
		{withTLS + "ssl.truststore.type=PEM\nssl.truststore.certificates=hunter2", "neither JKS nor PEM"},
		{withTLS + "ssl.truststore.certificates=" + continued(key), "has no certificate"},
		{
			withTLS + "ssl.keystore.type=PEM\nssl.keystore.key=hunter2\nssl.keystore.certificate.chain=" + continued(certificate),
			"its private key",
		},
		{"client.id=ops\nsecurity.protocl=SASL_SSL\n" + login, ":2: security.protocl is not supported"},
		{"security.protocol=PLAINTEXT\nssl.keystore.pasword=hunter2", ":2: ssl.keystore.pasword is not supported"},
		{withTLS + "ssl.cipher.suites=TLS_AES_256_GCM_SHA384", ":2: ssl.cipher.suites is not supported"},
		{withSASL + login + "sasl.mechanism=PLAIN\nsasl.login.class=Custom", ":4: sasl.login.class is not supported"},
		{"config.providers=file\n", "config.providers is not supported"},
		{"password=hunter2\\uZZ", "malformed escape"},
	} {
		_, _, err := securityOptions(WriteFile(t, "client.properties", c.text))
		if err == nil || !strings.Contains(err.Error(), c.want) || strings.Contains(strings.ToLower(err.Error()), "hunter2") {
			t.Errorf("got %v, want %q", err, c.want)
		}
	}
}

func TestIgnoredProperties(t *testing.T) {
	for _, text := range []string{
		"bootstrap.servers=127.0.0.1:9092\nclient.id=ops\nrequest.timeout.ms=5000",
		"security.protocol=SSL\nssl.protocol=TLS\nssl.enabled.protocols=TLSv1.2,TLSv1.3",
		"security.protocol=SSL\nssl.cipher.suites=",
		"ssl.key.passwordhunter2",
	} {
		if _, _, err := securityOptions(WriteFile(t, "client.properties", text)); err != nil {
			t.Errorf("%q: %v", text, err)
		}
	}
}

// Kafka's Java client reads the same passwords from these files.
func TestPasswordsAreReadAsJavaDoes(t *testing.T) {
	passwords := map[string]string{
		`"a b;c=d"`:                  "a b;c=d",
		`'${x}'`:                     "${x}",
		`plain`:                      "plain",
		`"q\\"\\\\"`:                 `q"\`,
		`"\u00e9"`:                   "é",
		`"x username='y'"`:           "x username='y'",
		`"new" /* password="old" */`: "new",
		`/* it's */ new`:             "new",
		`"a/*b*/c//d"`:               "a/*b*/c//d",
		`new // password=old\n`:      "new",
		`new / password=old\n`:       "new",
		`old "password"='new'`:       "new",
		`"a\\tb\\q"`:                 "a\tbq",
		"\"a\\\n  #b\"":              "a#b",
	}
	for written, want := range passwords {
		text := "# a comment \\\r\n" +
			"security.\\\r  protocol: sasl_plaintext\r\n" +
			"sasl.mechanism PLAIN\r\n" +
			"sasl.jaas.config=M required \\\r\n  username=ops \\\n  password=" +
			written + ";\\"
		client := must(NewClient(t.Context(), []string{ClosedPort(t)}, WriteFile(t, "p", text))).client
		_, sent, err := client.OptValue(kgo.SASL).([]sasl.Mechanism)[0].Authenticate(t.Context(), "")
		if client.Close(); err != nil || string(sent) != "\x00ops\x00"+want {
			t.Errorf("%s: sent %q (%v)", written, sent, err)
		}
	}
}
