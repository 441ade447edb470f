package errpolicy

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/gotd/td/exchange"
	"github.com/gotd/td/proto/codec"
	"github.com/gotd/td/tgerr"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestDecide(t *testing.T) {
	for want, messages := range map[Decision]string{
		{Kind: KindFlood, Wait: 30 * time.Second}: "FLOOD_WAIT_30 FLOOD_PREMIUM_WAIT_30 SLOWMODE_WAIT_30",
		{Kind: KindReference}:                     "FILE_REFERENCE_EXPIRED FILE_REFERENCE_0_INVALID FILE_ID_INVALID LOCATION_INVALID",
		{Kind: KindMigrate, DC: 4}:                "FILE_MIGRATE_4 USER_MIGRATE_4",
		{Kind: KindKeyDuplicated}:                 "AUTH_KEY_DUPLICATED",
		{Kind: KindLoginLost}:                     "AUTH_KEY_UNREGISTERED SESSION_REVOKED SESSION_EXPIRED USER_DEACTIVATED USER_DEACTIVATED_BAN",
		{Kind: KindKeyUnknown}:                    "AUTH_KEY_INVALID AUTH_KEY_PERM_EMPTY",
		{Kind: KindNotInChannel}:                  "CHANNEL_PRIVATE CHANNEL_INVALID CHANNEL_FORBIDDEN FROZEN_PARTICIPANT_MISSING",
		{Kind: KindNoRight}:                       "CHAT_ADMIN_REQUIRED CHAT_WRITE_FORBIDDEN MESSAGE_DELETE_FORBIDDEN MESSAGE_AUTHOR_REQUIRED",
		{Kind: KindBadToken}:                      "ACCESS_TOKEN_INVALID ACCESS_TOKEN_EXPIRED API_ID_INVALID API_ID_PUBLISHED_FLOOD CONNECTION_API_ID_INVALID",
		{Kind: KindMissing}:                       "MESSAGE_ID_INVALID MSG_ID_INVALID",
		{Kind: KindBadRequest}:                    "OFFSET_INVALID LIMIT_INVALID",
		{Kind: KindServerError}:                   "TIMEOUT",
		{Kind: KindConnection}:                    "CONNECTION_NOT_INITED CONNECTION_LAYER_INVALID",
		{Kind: KindMark}:                          "PERSISTENT_TIMESTAMP_INVALID",
		{Kind: KindDone}:                          "MESSAGE_NOT_MODIFIED QUERY_ID_INVALID RANDOM_ID_DUPLICATE",
		{Kind: KindProtected}:                     "CHAT_FORWARDS_RESTRICTED",
		{Kind: KindBlocked}:                       "USER_IS_BLOCKED INPUT_USER_DEACTIVATED PEER_ID_INVALID",
		{Kind: KindRefused}:                       "MEDIA_EMPTY",
	} {
		want.Action = actions[want.Kind]
		for message := range strings.FieldsSeq(messages) {
			for _, code := range []int{400, 420} { // for these errors the result must not depend on the numeric code
				if got := Decide(fmt.Errorf("ask: %w", tgerr.New(code, message))); got != want {
					t.Errorf("Telegram's error %d %s: Decide returned %+v, want %+v", code, message, got, want)
				}
			}
		}
	}
	for err, want := range map[error]Kind{
		tgerr.New(500, "RPC_CALL_FAIL"):                       KindServerError,
		tgerr.New(500, "RANDOM_ID_DUPLICATE"):                 KindDone,
		tgerr.New(-503, "Timeout"):                            KindServerError,
		tgerr.New(-500, "No workers running"):                 KindServerError,
		tgerr.New(502, "BAD_GATEWAY"):                         KindServerError,
		tgerr.New(406, "UNKNOWN"):                             KindRefused,
		ErrTimeout:                                            KindTimeout,
		errors.New("read: connection reset"):                  KindConnection,
		ErrClosed:                                             KindConnection,
		fmt.Errorf("read: %w", &codec.ProtocolErr{Code: 429}): KindTooManyLanes,
		fmt.Errorf("read: %w", &codec.ProtocolErr{Code: 444}): KindConnection,
		fmt.Errorf("open: %w", ErrKeyUnknown):                 KindKeyUnknown,
		fmt.Errorf("read message: %w", ErrNoFile):             KindMissing,
		fmt.Errorf("part: %w", ErrLength):                     KindBadBytes,
		ErrCDN:                                                KindBadBytes,
		ErrSize:                                               KindBadBytes,
		ErrStore:                                              KindKeyStore,
		BusyError{}:                                           KindAllPaused,
		exchange.ErrKeyFingerprintNotFound:                    KindWrongServer,
	} {
		if got := Decide(err); got.Kind != want || got.Action != actions[want] {
			t.Errorf("error %v: Decide returned %v, want the kind %v", err, got, want)
		}
	}
	if v := Decide(PausedError{Wait: time.Second}); v != (Decision{Kind: KindFlood, Action: ActionPauseMethod, Wait: time.Second}) {
		t.Errorf("Decide returned %+v for a request that was not sent because its method is paused, want a pause of 1 s", v)
	}
}

func TestUserError(t *testing.T) {
	for message, want := range map[string]struct {
		kind error
		code string
	}{
		"CHAT_FORWARDS_RESTRICTED": {teleplay.ErrDenied, "protected"},
		"CHAT_ADMIN_REQUIRED":      {teleplay.ErrDenied, "channel_admin_required"},
		"MESSAGE_ID_INVALID":       {teleplay.ErrNotFound, "file_missing"},
		"USER_IS_BLOCKED":          {teleplay.ErrDenied, "blocked"},
		"MESSAGE_TOO_LONG":         {teleplay.ErrInvalid, "refused"},
		"REPLY_MESSAGE_ID_INVALID": {teleplay.ErrInvalid, "refused"},
		"MEDIA_EMPTY":              {teleplay.ErrInvalid, "refused"},
		"ACCESS_TOKEN_EXPIRED":     {teleplay.ErrUnavailable, "upstream_busy"},
	} {
		err := UserError(fmt.Errorf("ask: %w", tgerr.New(400, message)))
		var e *teleplay.Error
		if !errors.As(err, &e) || !errors.Is(err, want.kind) || e.Code != want.code {
			t.Errorf("UserError converted Telegram's error %s to %v, which has the wrong kind or code", message, err)
		}
	}
}
