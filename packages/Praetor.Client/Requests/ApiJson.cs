using System.Collections;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Praetor.Client;

/// <summary>Reads and writes the types that the generated <see cref="ModelJson"/> lists.</summary>
internal static class ApiJson
{
    private static readonly JsonSerializerOptions Options = new()
    {
        TypeInfoResolver = ModelJson.Default.WithAddedModifier(Adjust),
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        Converters =
        {
            new DurationConverter(),
            new TimeConverter(),
            new JsonStringEnumConverter<CatalogVerb>(JsonNamingPolicy.KebabCaseLower),
            new JsonStringEnumConverter<KeyValueVerb>(JsonNamingPolicy.KebabCaseLower),
        },
    };

    // Only read-only options cache the metadata.
    static ApiJson() => Options.MakeReadOnly();

    public static JsonTypeInfo GetTypeInfo(Type type) => Options.GetTypeInfo(type);

    public static byte[] Encode<T>(T value) => JsonSerializer.SerializeToUtf8Bytes(value, GetTypeInfo(typeof(T)));

    public static T Decode<T>(ReadOnlySpan<byte> json)
    {
        try
        {
            return (T)(
                JsonSerializer.Deserialize(json, GetTypeInfo(typeof(T))) ?? throw new JsonException("It is null.")
            );
        }
        catch (JsonException failure)
        {
            throw CreateUnreadableError(failure.Message, failure);
        }
    }

    public static T Required<T>(T? field)
        where T : class => field ?? throw CreateUnreadableError($"It has no {typeof(T).Name}.");

    public static PraetorException CreateUnreadableError(string reason, Exception? cause = null) =>
        new($"The agent's response cannot be read: {reason}", cause) { ErrorCode = PraetorErrorCode.Unknown };

    private static void Adjust(JsonTypeInfo type)
    {
        if (!type.Type.IsAssignableTo(typeof(ApiObject)))
        {
            return;
        }

        foreach (var property in type.Properties)
        {
            // A field that a request needs can be missing in a response, for example from an older agent.
            property.IsRequired = false;

            // These properties are empty instead of null. An older agent would reject a field that it does not know.
            if (
                !property.PropertyType.IsValueType
                && ModelJson.NeverNull.Contains(property.Name, StringComparer.OrdinalIgnoreCase)
            )
            {
                property.ShouldSerialize = static (_, value) => value is not (null or "" or ICollection { Count: 0 });
            }
        }
    }
}
