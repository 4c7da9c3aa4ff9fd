#!/bin/sh
# Writes the stores in this directory with keytool (Java 17) and OpenSSL. Their keys protect nothing.
set -e
# It does not write passwordless.p12, nomac.p12, umlaut.jks and negative.p12, which each hold one throwaway CA certificate.
rm -f both.* ca.* euro.jks key.p12 legacy.p12 pbes?.pem secret.* trust.*
k() { keytool -noprompt -storepass hunter2 "$@"; }
new="-genkeypair -keyalg EC -validity 36500 -startdate 2020/01/01"
k $new -keystore ca.p12 -alias ca -dname CN=ca -ext bc:c
k -exportcert -rfc -keystore ca.p12 -alias ca -file ca.pem
# The CA's certificate, and a key that it signed. The certificate has a common name and no SAN.
cp ca.p12 key.p12
k $new -keystore key.p12 -alias key -dname CN=broker.test -signer ca
k -delete -keystore key.p12 -alias ca
k -importcert -keystore trust.jks -storetype JKS -alias ca -file ca.pem
LC_ALL=C.UTF-8 keytool -noprompt -storepass hunter€ -importcert -keystore euro.jks -storetype JKS -alias ca -file ca.pem
k -importcert -keystore trust.p12 -alias ca -file ca.pem
k -J-Dkeystore.pkcs12.legacy -importcert -keystore legacy.p12 -alias ca -file ca.pem
copy="-importkeystore -srckeystore key.p12 -srcstorepass hunter2 -srcalias key"
cp trust.jks both.jks
k $copy -destkeystore both.jks -deststoretype JKS -destkeypass hunter2-key
cp trust.p12 both.p12
k $copy -destkeystore both.p12
openssl pkcs12 -in key.p12 -passin pass:hunter2 -nokeys -clcerts | openssl x509 >certificate.pem
key() { openssl pkcs12 -in key.p12 -passin pass:hunter2 -nocerts -nodes | openssl pkcs8 -topk8 -passout pass:hunter2-key "$@" | cat - certificate.pem; }
key -v2 aes256 >pbes2.pem
key -v1 PBE-SHA1-3DES >pbes1.pem
rm ca.p12 certificate.pem
# Trust stores of rarer kinds. Those with a secret key have to be converted.
k -importcert -keystore trust.jceks -storetype JCEKS -alias ca -file ca.pem
cp trust.jceks secret.jceks
cp trust.p12 secret.p12
for store in secret.jceks secret.p12; do k -genseckey -keyalg AES -keysize 128 -keystore $store -alias secret -keypass hunter2; done
