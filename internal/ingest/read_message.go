package ingest

import (
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// MaxChatPause is the longest pause between two messages to the bot that belong together.
const MaxChatPause = 15 * time.Minute

// ReadMessage is ReadPost for a message to the bot. chat has the messages of its sender in their order, with u.
func ReadMessage(u teleplay.Update, chat []teleplay.Update) (readsAs string) {
	first := slices.IndexFunc(chat, func(o teleplay.Update) bool { return o.Message == u.Message })
	if first < 0 {
		return ReadPost(u, nil, "")
	}
	follows := func(i int) bool { return chat[i].Date.Sub(chat[i-1].Date) <= MaxChatPause }
	u, end := chat[first], first+1
	for first > 0 && follows(first) {
		first--
	}
	for end < len(chat) && follows(end) {
		end++
	}
	return ReadPost(u, chat[first:end], "")
}

// ReadOwnPost is ReadMessage for the bot's post of a file whose message is gone. nearby has the posts around it.
func ReadOwnPost(p teleplay.Post, nearby []teleplay.Update) (readsAs string) {
	u, sender := messageOf(p.Update)
	if sender == 0 {
		return OriginOf(p).ReadsAs
	}
	var chat []teleplay.Update
	for _, o := range nearby {
		if max(o.Message-u.Message, u.Message-o.Message) > NearbyPosts {
			continue
		}
		if sent, from := messageOf(o); from == sender {
			chat = append(chat, sent)
		}
	}
	return ReadMessage(u, chat)
}

// messageOf returns a post with only its sender's caption. sender is 0 unless the file was sent to the bot.
func messageOf(post teleplay.Update) (u teleplay.Update, sender int64) {
	note, ok := teleplay.Post{Update: post}.Note()
	if !ok || note.Message == 0 {
		return post, 0
	}
	post.Text = SendersCaption(teleplay.Post{Update: post})
	return post, note.Sender
}
