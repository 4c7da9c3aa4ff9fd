package admin

import (
	"bytes"
	"crypto/hmac"
	"crypto/sha1"
	"crypto/x509/pkix"
	"encoding/asn1"
	"encoding/binary"
	"unicode/utf16"
)

// pfx is the outer structure of a PKCS #12 file (RFC 7292, section 4).
type pfx struct {
	Version  int
	AuthSafe struct {
		ContentType asn1.ObjectIdentifier
		Content     []byte `asn1:"tag:0,explicit"`
	}
	MacData struct {
		Mac struct {
			Algorithm pkix.AlgorithmIdentifier
			Digest    []byte
		}
		Salt []byte
	} `asn1:"optional"`
}

var oidSHA1 = asn1.ObjectIdentifier{1, 3, 14, 3, 2, 26}

// withMAC adds a MAC to a PKCS #12 file that has none, because the library takes a password only with one. A damaged file is unchanged.
func withMAC(data []byte, password string) []byte {
	var file pfx
	if _, err := asn1.Unmarshal(data, &file); err != nil {
		return data
	}
	mac := hmac.New(sha1.New, macKey(password))
	mac.Write(file.AuthSafe.Content)
	file.MacData.Mac.Algorithm.Algorithm, file.MacData.Mac.Digest = oidSHA1, mac.Sum(nil)
	signed, err := asn1.Marshal(file)
	if err != nil {
		return data
	}
	return signed
}

// macKey derives the key of a MAC with no salt and one iteration (RFC 7292, appendix B.2).
func macKey(password string) []byte {
	const purposeMAC = 3
	text, _ := binary.Append(nil, binary.BigEndian, utf16.Encode([]rune(password+"\x00"))) // a slice of integers always encodes
	padded := (len(text) + sha1.BlockSize - 1) / sha1.BlockSize * sha1.BlockSize
	key := sha1.Sum(append(bytes.Repeat([]byte{purposeMAC}, sha1.BlockSize), bytes.Repeat(text, sha1.BlockSize)[:padded]...))
	return key[:]
}
