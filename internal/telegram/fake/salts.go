package fake

import (
	"crypto/sha256"
	"encoding/binary"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/mt"
)

// saltPeriod is how long the server salt of an auth key is the current one. Clients may use each
// salt for one more period, as on the real server.
const saltPeriod = 30 * time.Minute

// saltOf returns the server salt of the auth key for the salt period with the number n. The salt is
// computed from the key, so it is the same after a restart of the server.
func (k *authKey) saltOf(n int64) int64 {
	h := sha256.New()
	h.Write(k.key.Value[:])
	_ = binary.Write(h, binary.LittleEndian, n)
	return int64(binary.LittleEndian.Uint64(h.Sum(nil)))
}

// period returns the number of the salt period that contains the time t.
func period(t time.Time) int64 { return t.Unix() / int64(saltPeriod/time.Second) }

func (k *authKey) salt(now time.Time) int64 { return k.saltOf(period(now)) }

// goodSalt reports whether a client may use the server salt now. Valid are the salts of the current
// and the previous salt period, and in the key's first hour also the salt from the key exchange.
func (k *authKey) goodSalt(salt int64, now time.Time) bool {
	if n := period(now); salt == k.saltOf(n) || salt == k.saltOf(n-1) {
		return true
	}
	return k.exchangeSalt != 0 && salt == k.exchangeSalt && now.Sub(k.created) < 2*saltPeriod
}

// salts returns the response to get_future_salts: the current server salt and up to 63 that follow
// it.
func (s *mtprotoSession) salts(msgID int64, num int) bin.Encoder {
	now := s.server.opt.Now()
	list := make([]mt.FutureSalt, min(max(num, 1), 64))
	for i := range list {
		n := period(now) + int64(i)
		since := n * int64(saltPeriod/time.Second)
		list[i] = mt.FutureSalt{ValidSince: int(since), ValidUntil: int(since + 2*int64(saltPeriod/time.Second)), Salt: s.key.saltOf(n)}
	}
	return &mt.FutureSalts{ReqMsgID: msgID, Now: int(now.Unix()), Salts: list}
}
