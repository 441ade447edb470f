<resources>
    <string name="app_name">TelePlay</string>
    <!-- Tells the plural category of a number. The texts are in internal/texts/languages. -->
    <plurals name="category">
        <item quantity="zero">zero</item>
        <item quantity="one">one</item>
        <item quantity="two">two</item>
        <item quantity="few">few</item>
        <item quantity="many">many</item>
        <item quantity="other">other</item>
    </plurals>
    <color name="background">#FF0B0C10</color>
    <style name="Theme" parent="android:Theme.Material.NoActionBar">
        <item name="android:windowBackground">@color/background</item>
        <item name="android:colorAccent">#FFFFB454</item>
    </style>
</resources>
