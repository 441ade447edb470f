// Package telegram connects the bots of a node to Telegram. It speaks MTProto, Telegram's own
// protocol, through the library gotd/td.
//
// A helper bot is a bot with which a Pool downloads. It gets the bytes of a file in these steps:
//
//  1. The helper bot connects to its home data centre. One MTProto connection of one bot to one data
//     centre is called a lane. The lane takes its auth key from the KeyStore, or makes a key and
//     stores it before the first use. The request users.getUsers shows whether the key is logged in.
//     If it is not, the bot logs in.
//  2. The helper bot reads the storage message, the message in the storage channel that contains the
//     file. Each bot must do this itself, because an access hash and a file reference are valid for
//     one bot only.
//  3. Pool.Fetch splits the missing parts of a chunk into ranges that upload.getFile accepts. When
//     the line has room for a range (line.go), it is requested on the lane that will probably deliver it
//     first (pick_lane.go). These lanes lead to the data centre that has the file.
//  4. The received bytes go into the Sink of the caller, even if they arrive late.
//  5. After an error, package errpolicy decides what happens.
//
// The main bot (MainBot) is the bot that people write to. Telegram sends updates only to its first
// lane to its home data centre. The updates continue from a stored position (Mark) and are delivered
// in order (updates.go).
//
// The parts that need no bot are packages in internal/:
//
//	errpolicy  what an error means, and what people are told about it
//	dial       addresses, proxies, the pace of new connections, and Telegram's time
//	wire       obfuscation, frames and their encryption
//	plan       the ranges in which a chunk is requested
//	flow       the line's rate and delay, its window, the pace of background traffic, and a bot's budget of calls
//	hedge      when a late part is requested a second time
//	postqueue  the order and the pace of posts
//	tgconv     messages, files and people in gotd's types and in those of TelePlay
//	lazy       a value that is fetched once for all who need it
package telegram
