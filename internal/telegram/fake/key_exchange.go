package fake

import (
	"bytes"
	"crypto/rand"
	"crypto/rsa"
	"errors"
	"io"
	"math/big"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/crypto"
	"github.com/gotd/td/mt"
)

// Constants of the key exchange: the number pq and its two factors from the sample that Telegram
// has published, and the 2048-bit safe prime that Telegram itself uses. The generator 3 (dhG)
// generates the right subgroup for that prime.
var (
	pq, pqP, pqQ = new(big.Int).SetUint64(0x17ED48941A08F981), new(big.Int).SetUint64(0x494C553B), new(big.Int).SetUint64(0x53911073)
	dhPrime, _   = new(big.Int).SetString("C71CAEB9C6B1C9048E6C522F70F13F73980D40238E3E21C14934D037563D930F"+
		"48198A0AA7C14058229493D22530F4DBFA336F6E0AC925139543AED44CCE7C37"+
		"20FD51F69458705AC68CD4FE6B6B13ABDC9746512969328454F18FAF8C595F64"+
		"2477FE96BB2A941D5BCD1D4AC8CC49880708FA9B378E3C4F3A9060BEE67CF9A4"+
		"A4A695811051907E162753B56B0F6B410DBA74D8A84B2A14B3144E0EF1284754"+
		"FD17ED950D5965B4B9DD46582DB1178D169C6BC465B0D6FF9CA3928FEF5B9AE4"+
		"E418FC15E83EBEA0F87FA9FF5EED70050DED2849F47BF959D956850CE929851F"+
		"0D8115F635B105EE2E4E15D04B2454BF6F4FADF034B10403119CD8E3B92FCC5B", 16)
)

const dhG = 3

// exchange is the server's side of the key exchanges on one connection
// (core.telegram.org/mtproto/auth_key). A client may stop at any step: TDLib sends only
// req_pq_multi to test a connection.
type exchange struct {
	rsaKey    *rsa.PrivateKey
	dc        int
	mediaOnly bool
	rand      io.Reader
	now       func() time.Time
	done      func(value crypto.Key, salt int64) // function that is called with each new auth key and its first server salt

	nonce, serverNonce bin.Int128
	newNonce           bin.Int256
	sentResPQ          bool
	secretExponent     *big.Int // the server's secret Diffie-Hellman exponent; nil = the server does not expect set_client_DH_params now
}

// respond returns the response to one unencrypted message of the key exchange, or nil if the
// message needs none. An error is either a transportError for the client or means that the
// connection must be closed.
func (x *exchange) respond(body []byte) (bin.Encoder, error) {
	b := &bin.Buffer{Buf: body}
	id, err := b.PeekID()
	if err != nil {
		return nil, err
	}
	switch id {
	case mt.ReqPqRequestTypeID:
		var r mt.ReqPqRequest
		if err := r.Decode(b); err != nil {
			return nil, err
		}
		return x.resPQ(r.Nonce)
	case mt.ReqPqMultiRequestTypeID:
		var r mt.ReqPqMultiRequest
		if err := r.Decode(b); err != nil {
			return nil, err
		}
		return x.resPQ(r.Nonce)
	case mt.ReqDHParamsRequestTypeID:
		var r mt.ReqDHParamsRequest
		if err := r.Decode(b); err != nil {
			return nil, err
		}
		return x.dhParams(&r)
	case mt.SetClientDHParamsRequestTypeID:
		var r mt.SetClientDHParamsRequest
		if err := r.Decode(b); err != nil {
			return nil, err
		}
		return x.dhGen(&r)
	case mt.MsgsAckTypeID:
		return nil, nil
	}
	return nil, bin.NewUnexpectedID(id)
}

func (x *exchange) resPQ(nonce bin.Int128) (bin.Encoder, error) {
	x.nonce, x.secretExponent, x.sentResPQ = nonce, nil, true
	if _, err := io.ReadFull(x.rand, x.serverNonce[:]); err != nil {
		return nil, err
	}
	return &mt.ResPQ{Nonce: nonce, ServerNonce: x.serverNonce, Pq: pq.Bytes(),
		ServerPublicKeyFingerprints: []int64{crypto.RSAFingerprint(&x.rsaKey.PublicKey)}}, nil
}

func (x *exchange) dhParams(r *mt.ReqDHParamsRequest) (bin.Encoder, error) {
	if !x.sentResPQ || r.Nonce != x.nonce || r.ServerNonce != x.serverNonce ||
		r.PublicKeyFingerprint != crypto.RSAFingerprint(&x.rsaKey.PublicKey) {
		return nil, errKeyNotFound
	}
	inner, err := x.decryptInner(r.EncryptedData)
	if err != nil {
		return nil, err
	}
	sameNonces := inner.GetNonce() == x.nonce && inner.GetServerNonce() == x.serverNonce
	if !bytes.Equal(inner.GetPq(), pq.Bytes()) || !sameNonces ||
		!areFactors(inner.GetP(), inner.GetQ()) || !areFactors(r.P, r.Q) {
		return nil, errKeyNotFound
	}
	if dc, ok := inner.(interface{ GetDC() int }); ok && !x.isThisDC(dc.GetDC()) {
		return nil, errWrongDC
	}
	x.newNonce = inner.GetNewNonce()
	ga, err := x.newSecret()
	if err != nil {
		return nil, err
	}
	var b bin.Buffer
	if err := b.Encode(&mt.ServerDHInnerData{Nonce: x.nonce, ServerNonce: x.serverNonce, G: dhG,
		DhPrime: dhPrime.Bytes(), GA: ga.Bytes(), ServerTime: int(x.now().Unix())}); err != nil {
		return nil, err
	}
	key, iv := crypto.TempAESKeys(x.newNonce.BigInt(), x.serverNonce.BigInt())
	answer, err := crypto.EncryptExchangeAnswer(x.rand, b.Buf, key, iv)
	if err != nil {
		return nil, err
	}
	return &mt.ServerDHParamsOk{Nonce: x.nonce, ServerNonce: x.serverNonce, EncryptedAnswer: answer}, nil
}

// decryptInner decrypts p_q_inner_data, a message of the key exchange. It accepts the padding
// RSA_PAD and the older one: SHA-1, data, random bytes. It refuses the variants for temporary keys.
// The fake server does not support keys that expire, and the client has not asked for a permanent
// one.
func (x *exchange) decryptInner(data []byte) (mt.PQInnerDataClass, error) {
	if len(data) != 256 {
		return nil, errKeyNotFound
	}
	clear, err := crypto.DecodeRSAPad(data, x.rsaKey)
	if err != nil {
		clear, err = crypto.RSADecryptHashed(data, x.rsaKey)
	}
	if err != nil {
		return nil, errKeyNotFound
	}
	inner, err := mt.DecodePQInnerData(&bin.Buffer{Buf: clear})
	if err != nil {
		return nil, errKeyNotFound
	}
	switch inner.(type) {
	case *mt.PQInnerData, *mt.PQInnerDataDC:
		return inner, nil
	}
	return nil, errKeyNotFound
}

// isThisDC reports whether the DC that a client names in the key exchange is the DC to which it has
// connected. At the media-only address clients may also send the negative id.
func (x *exchange) isThisDC(dc int) bool { return dc == x.dc || (x.mediaOnly && dc == -x.dc) }

// areFactors reports whether p and q are the two factors of pq, the smaller one first.
func areFactors(p, q []byte) bool {
	return bytes.Equal(p, pqP.Bytes()) && bytes.Equal(q, pqQ.Bytes())
}

// dhMargin is how far the Diffie-Hellman values g_a and g_b must at least be from 0 and from the
// prime.
var dhMargin = new(big.Int).Lsh(big.NewInt(1), 2048-64)

func inRange(g *big.Int) bool {
	return g.Cmp(dhMargin) >= 0 && new(big.Int).Sub(dhPrime, g).Cmp(dhMargin) >= 0
}

// newSecret chooses the server's secret Diffie-Hellman exponent a and returns g^a modulo the prime.
func (x *exchange) newSecret() (*big.Int, error) {
	for {
		a, err := rand.Int(x.rand, dhPrime)
		if err != nil {
			return nil, err
		}
		if ga := new(big.Int).Exp(big.NewInt(dhG), a, dhPrime); inRange(ga) {
			x.secretExponent = a
			return ga, nil
		}
	}
}

var errExchangeFailed = errors.New("the key exchange has failed")

func (x *exchange) dhGen(r *mt.SetClientDHParamsRequest) (bin.Encoder, error) {
	if x.secretExponent == nil || r.Nonce != x.nonce || r.ServerNonce != x.serverNonce {
		return nil, errKeyNotFound
	}
	key, iv := crypto.TempAESKeys(x.newNonce.BigInt(), x.serverNonce.BigInt())
	clear, err := crypto.DecryptExchangeAnswer(r.EncryptedData, key, iv)
	if err != nil || clear == nil { // if the hash in the client's message is wrong, gotd returns nil without an error
		return nil, errKeyNotFound
	}
	var inner mt.ClientDHInnerData
	if err := inner.Decode(&bin.Buffer{Buf: clear}); err != nil {
		return nil, errKeyNotFound
	}
	gb := new(big.Int).SetBytes(inner.GB)
	if inner.Nonce != x.nonce || inner.ServerNonce != x.serverNonce || !inRange(gb) {
		return nil, errKeyNotFound
	}
	var value crypto.Key
	if !crypto.FillBytes(gb.Exp(gb, x.secretExponent, dhPrime), value[:]) {
		return nil, errExchangeFailed
	}
	x.secretExponent, x.sentResPQ = nil, false
	x.done(value, crypto.ServerSalt(x.newNonce, x.serverNonce))
	return &mt.DhGenOk{Nonce: x.nonce, ServerNonce: x.serverNonce, NewNonceHash1: crypto.NonceHash1(x.newNonce, value)}, nil
}
