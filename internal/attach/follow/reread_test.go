package follow_test

import "testing"

func TestOutdatedPostsAreReadWithoutTelegram(t *testing.T) {
	run(t, func(f *fixture) {
		f.films.post(film("Dust (2014).mkv"), poster("Glassroad (2017)\nAge: 18+"), film("4471.mp4"))
		f.films.skipTo(500)
		f.films.post(film("@ABC_Silver.Pond.1999.mkv"))
		f.attach(f.films)
		f.ok(f.db.TrashFile(f.ctx, f.ann.ID, f.files()[0].ID))
		f.ok(f.db.EmptyTrash(f.ctx, f.ann.ID))
		files, readings := f.files(), f.readings()
		must(f.db.Writer.Exec(`DELETE FROM post_details; UPDATE files SET min_age = NULL, reads_as = 'Pond.mkv';
			UPDATE attached_posts SET reads_as = 'Pond.mkv'; UPDATE attached_channels SET outdated_posts = 501`))(f)
		f.tg.set(func() { f.films.admins = nil })

		f.restartAfter(0)
		pass(soon)
		f.equal(f.readings(), readings)
		f.equal([]int32{int32(len(f.files())), f.files()[1].ID}, []int32{3, files[1].ID})
		var forAdults int
		f.ok(f.db.Reader.QueryRow(`SELECT count(*) FROM files WHERE min_age = 18`).Scan(&forAdults))
		f.equal(forAdults, 2)
		f.equal(must(f.db.Channels.Followed(f.ctx))(f)[0].Outdated, int32(0))
	})
}
