package fake

import (
	"crypto/rsa"
	"crypto/sha256"
	"encoding/binary"
	"math/big"
	"math/rand/v2"
	"sync"
)

// rsaKey returns the server's 2048-bit RSA key. The same seed gives the same key on every machine,
// so clients still trust a restarted server. crypto/rsa does not promise that for a seeded source
// of random bytes, so this file searches the primes itself.
func rsaKey(seed uint64) *rsa.PrivateKey {
	if seed == defaultSeed {
		return defaultRSAKey()
	}
	return searchRSAKey(seed)
}

// defaultRSAKey is searched only once, because tests start hundreds of servers with it.
var defaultRSAKey = sync.OnceValue(func() *rsa.PrivateKey { return searchRSAKey(defaultSeed) })

const defaultSeed = 1

func searchRSAKey(seed uint64) *rsa.PrivateKey {
	source := rand.NewChaCha8(sha256.Sum256(binary.BigEndian.AppendUint64([]byte("teleplay fake rsa "), seed)))
	e := big.NewInt(65537)
	one := big.NewInt(1)
	p := prime(source, e)
	q := prime(source, e)
	for p.Cmp(q) == 0 {
		q = prime(source, e)
	}
	phi := new(big.Int).Mul(new(big.Int).Sub(p, one), new(big.Int).Sub(q, one))
	return &rsa.PrivateKey{
		PublicKey: rsa.PublicKey{N: new(big.Int).Mul(p, q), E: int(e.Int64())},
		D:         new(big.Int).ModInverse(e, phi),
		Primes:    []*big.Int{p, q},
	}
}

// sievePrimes are the odd primes below 4096. A candidate for a prime of the RSA key is first
// divided by them, because a full primality test is slow.
var sievePrimes = smallPrimes(1 << 12)

// prime returns a 1024-bit prime for the RSA key: the first suitable one from a random start on. p
// − 1 must not be divisible by the public exponent e, which is a prime. The two highest bits of the
// start are set, so the product of two such primes has 2048 bits.
func prime(source *rand.ChaCha8, e *big.Int) *big.Int {
	var b [128]byte
	_, _ = source.Read(b[:]) // reading random bytes from ChaCha8 never fails
	b[0] |= 0xc0
	b[127] |= 1
	p := new(big.Int).SetBytes(b[:])
	rest := make([]uint64, len(sievePrimes))
	m := new(big.Int)
	for i, s := range sievePrimes {
		rest[i] = m.Mod(p, m.SetUint64(s)).Uint64()
	}
	candidate, left := new(big.Int), new(big.Int)
search:
	for add := uint64(0); ; add += 2 {
		for i, s := range sievePrimes {
			if (rest[i]+add)%s == 0 {
				continue search
			}
		}
		candidate.Add(p, m.SetUint64(add))
		if left.Mod(candidate, e).Cmp(big.NewInt(1)) != 0 && candidate.ProbablyPrime(0) {
			return candidate
		}
	}
}

func smallPrimes(below uint64) []uint64 {
	var list []uint64
next:
	for n := uint64(3); n < below; n += 2 {
		for _, p := range list {
			if p*p > n {
				break
			}
			if n%p == 0 {
				continue next
			}
		}
		list = append(list, n)
	}
	return list
}
