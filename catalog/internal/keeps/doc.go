// Package keeps stores what people have chosen to keep at home, finds the files of each keep, and notes which machines have
// them. internal/keep fetches the files. This package also decides which kept bytes may go.
//
// # What deletes a post or releases a kept chunk
//
// These lists are complete for the whole program. Each place demands positive evidence: silence, an error and an absent
// machine are none. Add a new place here.
//
// A post of a file is deleted only through the table channel_deletes. store.Tx.DeleteUnusedMessages fills it, and takes only
// posts of the current storage channel that no stored file has; no caller passes an attached one. The bot works it off while no
// other program uses its token. Before each batch, leader.guardedStorage demands that no other leader is known, and reads the pinned
// list: this leader must have written it last, unless the library has none. A database that may be outdated empties the table;
// see backups.Backups.HoldDeletions. These add posts:
//
//   - store.Tx.deleteFiles: the owner has deleted the file for good, or its time in the trash is over by the node's clock and
//     by Telegram's. The owner has put it there: by hand, by an upload that replaces it, or by sending pieces, whose file of
//     metadata chat.trashMetadata discards. A trash that is restored or held does not expire, also if the restore has filled it.
//     Nor does any while the leader cannot read the pinned list.
//   - uploads.repair: a missing file has got new posts with its content, so its remaining old ones go.
//   - uploads.sourcedUpload.storeInFoundFile: the library has this upload already, so the new posts go.
//   - uploads.deleteAbandonedPost: the post has the document of an upload that was dropped.
//   - moves.Moves.DropDraft: the post was made for a file that no longer waits for it.
//
// These delete or overwrite posts that are no files:
//
//   - backup.Scheduler.writeCopy overwrites an older backup of this library, and never the newest complete one.
//   - backup.Scheduler.removeFound deletes the backups of a former recovery key, after the new key has one.
//   - The text of this library's pinned list is overwritten by backup.Scheduler, and in a former channel with backup.MovedText.
//   - backup.NewestPost and the live check of package telegram change only the posts that they have just made.
//
// A kept chunk is released only by keep.Worker.Do, for an order of the current leader. The planner sends none for a post
// without asking Keeps.Releasable, which demands one of these:
//
//   - Telegram has just confirmed the post, and it is not in a former storage channel.
//   - The file is gone, and its owner has stopped its last keep; for a removed person, an administrator does that. See gate.mayRelease.
//   - The owner has deleted the file's folder for good.
//   - A file has given up the post; see below.
//   - No file has the post, and post_addresses says that the bot has made it for this library.
//   - No file has had the post for unknownPostLife by Telegram's clock, and no storage channel refuses. Besides the trash,
//     this is the only release by time: nothing can play such chunks, and no person could be asked about them.
//
// A file gives up posts through store.Tx.NoteKnownPosts:
//
//   - It is deleted for good, as above.
//   - Its attached post is edited or its pieces are replaced, and Kept says that no known or noted machine keeps it. After a restore
//     or a catch-up, each file counts as kept until each noted machine has reported or was removed.
//   - Its channel is detached, and KeptOrLast says the same, or Telegram has just shown its posts. A restore or a catch-up repeats
//     the detaching if a later state of the library has had files of that channel, and has neither kept nor lost the attachment.
//   - It gets other posts with its content: by a move, by being sent again, or by a restore. An upload repairs a kept file only
//     with the same hash.
//   - Its posts go to another file, as when pieces are joined. A film that was joined from two versions is separated unless KnownKept names it.
//
// Kept chunks are deleted without a release only by package cache: by cache.ClearDisk, because the operator has set
// CACHE_DISK_SIZE=0, and when the file of a chunk is missing or cannot be read correctly. Removing a machine erases nothing.
package keeps
