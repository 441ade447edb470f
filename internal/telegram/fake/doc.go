// Package fake is a Telegram server for tests and for the demo. Telegram clients connect to it by
// MTProto, over TCP or in memory. It has data centres, bots, users, channels and files.
// Through its control API, tests and people act as the users and cause errors. By default it has no
// rate limits, because those of the real Telegram are unknown.
//
// A Server has two parts. One part (codec.go, key_exchange.go, conn.go, session.go, rpc.go,
// dispatch.go) turns received bytes into RPC calls. The other part (world.go) has all users,
// messages and files, and a handler for each supported method. A limit (limiter.go) can refuse a
// call before it reaches its handler. A fault (fault_list.go) can prevent a call or change its
// response. The control API starts in control.go. upstream.go, downstream.go and
// network_bandwidth.go delay bytes like the network that a Shape describes. memory_listener.go and
// memory_conn.go make connections without sockets.
//
// The server uses gotd's packages for MTProto (crypto, proto, mt and tg), but not gotd's test
// server. Clients other than gotd's need the following:
//
//   - The key exchange accepts the old RSA padding and p_q_inner_data without a DC (Telethon,
//     Pyrogram), any msg_id, and a client that stops after req_pq_multi (TDLib).
//   - The server recognises obfuscated connections by their first bytes, and accepts padded frames
//     with up to 15 bytes of padding (TDLib, Kurigram).
//   - The API layer, initConnection and the login belong to the auth key, not to the connection or
//     the session (Telethon).
//   - The server accepts an InputPeer where the schema wants an InputChannel or InputUser
//     (Pyrogram).
//   - Calls that transfer files do not subscribe their session to updates (Pyrogram).
//   - An unsupported method gets the error 400 NOT_IMPLEMENTED_<id>, because clients repeat a
//     call after an error 500.
//   - Besides gotd's API layer, the server supports 228 (TDLib, Kurigram, TelePlay's first release)
//     and 227 (PyroTGFork, Telethon 1.44).
//
// "make honesty" tests the fake server with clients of other projects: TDLib, Telethon, Kurigram
// and PyroTGFork. Only this package's own Go tests check how the server treats wrong salts, msg_ids
// and seqnos, repeated MTProto messages and lost responses.
package fake
