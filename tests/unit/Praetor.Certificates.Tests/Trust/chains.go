// Usage: go run chains.go SEED COUNT
//
// Prints COUNT generated chains, a JSON object on each line, with the verdict of Go's crypto/x509. The shapes follow from the seed; the keys
// do not. Most properties are valid most of the time, so that a single fault decides many verdicts.
package main

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/elliptic"
	crand "crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/asn1"
	"encoding/json"
	"encoding/pem"
	"math/big"
	"math/rand"
	"net"
	"os"
	"strconv"
	"time"
)

type chain struct {
	CACertificates, Certificates, Key, Host string
	IsServer                                bool
	Error                                   string
}

// An issuer or a leaf.
type holder struct {
	template *x509.Certificate
	key      crypto.Signer
	der      []byte
}

var (
	random            *rand.Rand
	now               = time.Now()
	leafKeys, allKeys []crypto.Signer
)

func main() {
	random = rand.New(rand.NewSource(int64(must(strconv.Atoi(os.Args[1])))))
	for i := 0; i < 24; i++ {
		leafKeys = append(leafKeys, must(ecdsa.GenerateKey(elliptic.P256(), crand.Reader)))
	}
	leafKeys = append(leafKeys, must(ecdsa.GenerateKey(elliptic.P384(), crand.Reader)), must(rsa.GenerateKey(crand.Reader, 2048)))
	_, edwards, _ := ed25519.GenerateKey(crand.Reader)
	allKeys = append(leafKeys[:len(leafKeys):len(leafKeys)], edwards, must(rsa.GenerateKey(crand.Reader, 2048)),
		must(ecdsa.GenerateKey(elliptic.P521(), crand.Reader)), must(ecdsa.GenerateKey(elliptic.P224(), crand.Reader)))
	for count := must(strconv.Atoi(os.Args[2])); count > 0; count-- {
		must(0, json.NewEncoder(os.Stdout).Encode(generate()))
	}
}

func generate() chain {
	root, other := issue(caTemplate("root"), pick(allKeys...), nil), issue(caTemplate("other root"), pick(allKeys...), nil)
	path, variants := []*holder{root}, []*holder{}
	for depth := random.Intn(4); depth > 0; depth-- {
		name := pick("issuing "+strconv.Itoa(depth), "issuing "+strconv.Itoa(depth), "issuing", "root")
		path = append(path, issue(caTemplate(name), pick(allKeys...), path[len(path)-1]))
	}
	for i, it := range path {
		above, again := (*holder)(nil), func() *x509.Certificate { return caTemplate(it.template.Subject.CommonName) }
		if i > 0 {
			above = path[i-1]
		}
		switch random.Intn(10) {
		case 0: // Renewed, perhaps with other properties.
			variants = append(variants, issue(again(), it.key, above))
		case 1: // Cross-signed.
			variants = append(variants, issue(again(), it.key, other))
		case 2: // The same name and serial number with another key.
			twin := again()
			twin.SerialNumber = it.template.SerialNumber
			variants = append(variants, issue(twin, pick(allKeys...), above))
		case 3: // An expired form.
			expired := again()
			expired.NotAfter = now.Add(-time.Hour)
			variants = append(variants, issue(expired, it.key, above))
		}
	}

	own, issuer := leaf(), path[len(path)-1]
	switch random.Intn(20) {
	case 0: // A look-alike: the issuer and serial number of a CA, signed by an unrelated key.
		model := pick(path...).template
		own.SerialNumber = model.SerialNumber
		issuer = issue(caTemplate(model.Issuer.CommonName), pick(allKeys...), nil)
		variants = append(variants, issuer)
	case 1: // Signed by a leaf.
		issuer = issue(leaf(), pick(allKeys...), issuer)
		variants = append(variants, issuer)
	case 2:
		issuer = nil
	}
	peer := issue(own, pick(leafKeys...), issuer)

	trusted := []*holder{pick(root, root, root, root, other, pick(path...), pick(path...))}
	var sent []*holder
	for _, it := range append(path, variants...) {
		if oneIn(10) && it != issuer {
			trusted = append(trusted, it)
		}
		if it == root && oneIn(3) || it != root && !oneIn(15) {
			sent = append(sent, it)
		}
	}
	if oneIn(40) || issuer == nil && oneIn(2) {
		trusted = append(trusted, peer)
	}
	random.Shuffle(len(sent), func(i, j int) { sent[i], sent[j] = sent[j], sent[i] })
	random.Shuffle(len(trusted), func(i, j int) { trusted[i], trusted[j] = trusted[j], trusted[i] })
	sent = append([]*holder{peer}, sent...)

	key := pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: must(x509.MarshalPKCS8PrivateKey(peer.key))})
	made := chain{CACertificates: text(trusted), Certificates: text(sent), Key: string(key), IsServer: oneIn(2)}
	if made.IsServer && !oneIn(4) {
		made.Host = "server.dc1.consul"
		if oneIn(4) {
			made.Host = pick("SERVER.dc1.consul", "server.dc1.consul.", "a.server.dc1.consul", "dc1.consul", "localhost", "127.0.0.1", "::1",
				"10.1.2.3", "::ffff:127.0.0.1", "127.1", "a_b.dc1.consul", "-a.dc1.consul")
		}
	}
	if err := verify(made, sent); err != nil {
		made.Error = err.Error()
	}
	return made
}

// As crypto/tls verifies a peer.
func verify(made chain, sent []*holder) error {
	options := x509.VerifyOptions{Roots: x509.NewCertPool(), Intermediates: x509.NewCertPool(), DNSName: made.Host}
	options.Roots.AppendCertsFromPEM([]byte(made.CACertificates))
	if !made.IsServer {
		options.KeyUsages = []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth}
	}
	for i, it := range sent {
		parsed, err := x509.ParseCertificate(it.der)
		if err != nil {
			return err
		}
		if i > 0 {
			options.Intermediates.AddCert(parsed)
		}
	}
	_, err := must(x509.ParseCertificate(sent[0].der)).Verify(options)
	return err
}

func common(name string) *x509.Certificate {
	it := &x509.Certificate{Subject: pkix.Name{CommonName: name}, SerialNumber: big.NewInt(random.Int63()),
		NotBefore: now.Add(-48 * time.Hour), NotAfter: now.Add(48 * time.Hour), BasicConstraintsValid: true}
	switch random.Intn(70) {
	case 0:
		it.NotAfter = now.Add(-time.Hour)
	case 1:
		it.NotBefore = now.Add(24 * time.Hour)
	case 2, 3:
		it.ExtraExtensions = append(it.ExtraExtensions, pkix.Extension{Id: asn1.ObjectIdentifier{1, 2, 3, 4}, Critical: oneIn(2), Value: asn1.NullBytes})
	case 4: // Policy constraints, and policies.
		it.ExtraExtensions = append(it.ExtraExtensions, pick(
			pkix.Extension{Id: asn1.ObjectIdentifier{2, 5, 29, 36}, Critical: oneIn(2), Value: []byte{0x30, 3, 0x80, 1, 0}},
			pkix.Extension{Id: asn1.ObjectIdentifier{2, 5, 29, 32}, Critical: true, Value: []byte{0x30, 6, 0x30, 4, 6, 2, 0x2a, 3}}))
	case 5:
		twice := pkix.Extension{Id: asn1.ObjectIdentifier{1, 2, 3, 4}, Value: asn1.NullBytes}
		it.ExtraExtensions = append(it.ExtraExtensions, twice, twice)
	case 6, 7:
		it.BasicConstraintsValid = false
	case 8, 9:
		it.IssuingCertificateURL = []string{"http://127.0.0.1:9/issuer"}
	}
	return it
}

func caTemplate(name string) *x509.Certificate {
	it := common(name)
	it.IsCA, it.MaxPathLen, it.KeyUsage = !oneIn(60), -1, x509.KeyUsageCertSign
	if oneIn(15) {
		it.KeyUsage = pick(0, x509.KeyUsageDigitalSignature, x509.KeyUsageCertSign|x509.KeyUsageCRLSign)
	}
	if it.IsCA && oneIn(8) {
		it.MaxPathLen, it.MaxPathLenZero = random.Intn(3), true
	}
	if oneIn(10) {
		purposes(it)
	}
	if oneIn(20) {
		names(it)
	}
	if oneIn(5) {
		constrain(it)
	}
	return it
}

func leaf() *x509.Certificate {
	it := common(pick("server.dc1.consul", "agent", "www.example.org"))
	it.KeyUsage = pick(0, x509.KeyUsageDigitalSignature)
	it.ExtKeyUsage = []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth}
	if oneIn(4) {
		purposes(it)
	}
	if !oneIn(30) {
		names(it)
	}
	return it
}

func purposes(it *x509.Certificate) {
	it.ExtKeyUsage = nil
	for n := random.Intn(3); n > 0; n-- {
		it.ExtKeyUsage = append(it.ExtKeyUsage, pick(x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth, x509.ExtKeyUsageAny,
			x509.ExtKeyUsageCodeSigning, x509.ExtKeyUsageNetscapeServerGatedCrypto))
	}
	if oneIn(8) {
		it.UnknownExtKeyUsage = []asn1.ObjectIdentifier{{1, 2, 3, 5}}
	}
}

// Written as bytes, because Go's own encoder rejects or repairs some of them.
func names(it *x509.Certificate) {
	name := func(tag int, value string) asn1.RawValue {
		return asn1.RawValue{Class: asn1.ClassContextSpecific, Tag: tag, Bytes: []byte(value)}
	}
	var all []asn1.RawValue
	if !oneIn(10) {
		all = append(all, name(2, "server.dc1.consul"))
	}
	for n := pick(0, 0, 1, 1, 2, 3); n > 0 || len(all) == 0; n-- {
		all = append(all, pick(
			name(2, pick("localhost", "*.dc1.consul", "*.consul", "s*.dc1.consul", "server.*.consul", "*", "Server.DC1.Consul", "consul", "notconsul")),
			name(2, pick("www.example.org", "server.dc1.consul.", ".dc1.consul", "a..consul", "a b.consul", "", "127.0.0.1", "127.1", "-a.dc1.consul",
				"server.dc1.consul\x00.example.org", "\u212a.consul")),
			name(7, pick("\x7f\x00\x00\x01", "\x0a\x01\x02\x03", string(net.ParseIP("::1")), string(net.ParseIP("127.0.0.1")))),
			name(7, pick("\x7f\x00\x00\x01", "\x0a\x01\x02\x03", "\x0a\x01\x02\x03", "\x01\x02\x03")),
			name(6, pick("spiffe://id.consul/svc/x/../admin", "spiffe://consul", "https://u@www.example.org:8/", "urn:a:b", "https://10.1.2.3/",
				"https://[::1]:8/", "spiffe://a..consul/", "https://a.consul:x/", "https://a.consul@example.org/", "https://example.org#a.consul")),
			name(1, pick("a@example.org", "A@Example.org", "a@mail.example.org", "a@consul", "no address", "@consul")),
			name(8, "\x2a\x03")))
	}
	it.ExtraExtensions = append(it.ExtraExtensions, pkix.Extension{Id: asn1.ObjectIdentifier{2, 5, 29, 17}, Critical: oneIn(4), Value: must(asn1.Marshal(all))})
}

func constrain(it *x509.Certificate) {
	network := func(texts ...string) *net.IPNet {
		_, found, _ := net.ParseCIDR(pick(texts...))
		return found
	}
	it.PermittedDNSDomainsCritical = oneIn(2)
	for n := 1 + random.Intn(3); n > 0; n-- {
		switch random.Intn(14) {
		case 0, 1, 2, 3:
			it.PermittedDNSDomains = append(it.PermittedDNSDomains, pick("consul", "consul", ".consul", "DC1.consul", "server.dc1.consul",
				".server.dc1.consul", "localhost", "example.org", "", ".", "onsul", "consul."))
		case 4, 5:
			// No wildcard matches these names exactly, because Praetor is stricter there than Go 1.19.
			it.ExcludedDNSDomains = append(it.ExcludedDNSDomains, pick("example.org", ".consul", "server.dc2.consul", ".localhost", "dc1.onsul", ""))
		case 6:
			it.PermittedIPRanges = append(it.PermittedIPRanges, network("127.0.0.0/8", "10.1.2.0/23", "0.0.0.0/0", "::/0"))
		case 7:
			it.ExcludedIPRanges = append(it.ExcludedIPRanges, network("127.0.0.0/8", "10.1.2.4/30", "0.0.0.0/0", "::/64"))
		case 8, 9:
			it.PermittedURIDomains = append(it.PermittedURIDomains, pick("consul", ".consul", "example.org", "10.1.2.3"))
		case 10:
			it.ExcludedURIDomains = append(it.ExcludedURIDomains, pick("consul", ".consul", "example.org"))
		case 11:
			it.PermittedEmailAddresses = append(it.PermittedEmailAddresses, pick("example.org", ".example.org", "a@example.org"))
		case 12:
			it.ExcludedEmailAddresses = append(it.ExcludedEmailAddresses, pick("example.org", "consul", "a@example.org"))
		case 13: // A directory name, which Go does not verify.
			it.ExtraExtensions = append(it.ExtraExtensions, pkix.Extension{Id: asn1.ObjectIdentifier{2, 5, 29, 30}, Critical: oneIn(2),
				Value: []byte{0x30, 8, 0xa0, 6, 0x30, 4, 0xa4, 2, 0x30, 0}})
			return
		}
	}
}

// Without an issuer the certificate signs itself.
func issue(template *x509.Certificate, key crypto.Signer, issuer *holder) *holder {
	made := &holder{template: template, key: key}
	if issuer == nil {
		issuer = made
	}
	template.Issuer = issuer.template.Subject
	template.SubjectKeyId = pick(nil, []byte{byte(random.Intn(256))})
	switch issuer.key.(type) {
	case *rsa.PrivateKey:
		template.SignatureAlgorithm = pick(x509.SHA256WithRSA, x509.SHA384WithRSA, x509.SHA512WithRSA, x509.SHA256WithRSAPSS,
			x509.SHA384WithRSAPSS, x509.SHA512WithRSAPSS, x509.SHA1WithRSA)
	case *ecdsa.PrivateKey:
		if oneIn(15) {
			template.SignatureAlgorithm = pick(x509.ECDSAWithSHA1, x509.ECDSAWithSHA256, x509.ECDSAWithSHA384, x509.ECDSAWithSHA512)
		}
	}
	parent := &x509.Certificate{Subject: issuer.template.Subject, SubjectKeyId: pick(issuer.template.SubjectKeyId, []byte{1, 2})}
	made.der = must(x509.CreateCertificate(crand.Reader, template, parent, key.Public(), issuer.key))
	if signer, ok := issuer.key.(*ecdsa.PrivateKey); ok && oneIn(40) {
		made.der = version1(made.der, signer)
	}
	if oneIn(100) {
		made.der[len(made.der)-1] ^= 1
	}
	return made
}

// The certificate without version and extensions, if it is signed with SHA-256.
func version1(der []byte, signer *ecdsa.PrivateKey) []byte {
	var outer, fields []asn1.RawValue
	must(asn1.Unmarshal(der, &outer))
	must(asn1.Unmarshal(outer[0].FullBytes, &fields))
	if algorithm := outer[1].FullBytes; algorithm[len(algorithm)-1] != 2 {
		return der
	}
	signed := must(asn1.Marshal(fields[1:7]))
	digest := sha256.Sum256(signed)
	signature := must(ecdsa.SignASN1(crand.Reader, signer, digest[:]))
	return must(asn1.Marshal([]any{asn1.RawValue{FullBytes: signed}, outer[1], asn1.BitString{Bytes: signature, BitLength: 8 * len(signature)}}))
}

func text(all []*holder) (joined string) {
	for _, it := range all {
		joined += string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: it.der}))
	}
	return joined
}

func oneIn(n int) bool { return random.Intn(n) == 0 }

func pick[T any](choices ...T) T { return choices[random.Intn(len(choices))] }

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
