import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import kotlinx.serialization.KSerializer;
import kotlinx.serialization.SerializersKt;
import kotlinx.serialization.builtins.BuiltinSerializersKt;
import kotlinx.serialization.json.Json;
import kotlinx.serialization.json.JsonKt;

/**
 * Reads lines "MODEL JSON", and prints for each "ok" or why Jellyfin's model refuses it. "[]MODEL" is a list.
 * It is stricter than the apps, which ignore unknown fields and replace unknown values of enums.
 */
public class Decode {
    static KSerializer<?> serializer(String model) throws ClassNotFoundException {
        if (model.startsWith("[]")) return BuiltinSerializersKt.ListSerializer(serializer(model.substring(2)));
        String home = switch (model) {
            case "Boolean", "String" -> "java.lang.";
            case "JsonObject" -> "kotlinx.serialization.json.";
            default -> "org.jellyfin.sdk.model.api.";
        };
        return SerializersKt.serializer(Class.forName(home + model));
    }

    public static void main(String[] args) throws Exception {
        Json json = JsonKt.Json(Json.Default, options -> {
            options.setExplicitNulls(false);
            return kotlin.Unit.INSTANCE;
        });
        var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line; (line = in.readLine()) != null; ) {
            String[] parts = line.split(" ", 2);
            try {
                json.decodeFromString(serializer(parts[0]), parts[1]);
                System.out.println("ok");
            } catch (IllegalArgumentException e) {
                System.out.println(e.toString().replaceAll("\\s+", " "));
            }
        }
    }
}
