<!-- Media3's own layout also has its controls, which the app does not use. -->
<merge xmlns:android="http://schemas.android.com/apk/res/android">
    <androidx.media3.ui.AspectRatioFrameLayout
        android:id="@id/exo_content_frame"
        android:layout_width="match_parent"
        android:layout_height="match_parent"
        android:layout_gravity="center">

        <androidx.media3.ui.SubtitleView android:id="@id/exo_subtitles" android:layout_width="match_parent" android:layout_height="match_parent" />

        <androidx.media3.ui.SubtitleView android:id="@+id/fetched_subtitles" android:layout_width="match_parent" android:layout_height="match_parent" />
    </androidx.media3.ui.AspectRatioFrameLayout>
</merge>
