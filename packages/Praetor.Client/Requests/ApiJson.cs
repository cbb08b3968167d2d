using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Praetor.Client;

/// <summary>The JSON of the API. Both sides match names without case, so <c>Id</c> matches <c>ID</c>.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNameCaseInsensitive = true,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    Converters = [
        typeof(DurationConverter),
        typeof(TimeConverter),
        typeof(CheckStatusConverter),
        typeof(WordConverter<CatalogVerb>),
        typeof(WordConverter<KeyValueVerb>),
        typeof(WordConverter<SessionBehavior>),
    ]
)]
[JsonSerializable(typeof(bool))]
[JsonSerializable(typeof(string[]))]
[JsonSerializable(typeof(CatalogNode[]))]
[JsonSerializable(typeof(CatalogRemoval))]
[JsonSerializable(typeof(CheckResult[]))]
[JsonSerializable(typeof(CheckUpdate))]
[JsonSerializable(typeof(Created))]
[JsonSerializable(typeof(Intention[]))]
[JsonSerializable(typeof(IntentionVerdict))]
[JsonSerializable(typeof(IReadOnlyDictionary<string, ServiceInstance>))]
[JsonSerializable(typeof(IReadOnlyDictionary<string, string[]>))]
[JsonSerializable(typeof(JsonObject[]))]
[JsonSerializable(typeof(KeyValueEntry[]))]
[JsonSerializable(typeof(PreparedQuery[]))]
[JsonSerializable(typeof(PreparedQueryResult))]
[JsonSerializable(typeof(SemaphoreState))]
[JsonSerializable(typeof(ServiceEntry[]))]
[JsonSerializable(typeof(ServiceRegistration))]
[JsonSerializable(typeof(SessionDefinition))]
[JsonSerializable(typeof(SessionEntry[]))]
[JsonSerializable(typeof(TransactionResponse))]
[JsonSerializable(typeof(TransactionStep[]))]
internal sealed partial class ApiJson : JsonSerializerContext
{
    public static T Decode<T>(ReadOnlySpan<byte> json, JsonTypeInfo<T> type)
    {
        try
        {
            return JsonSerializer.Deserialize(json, type) ?? throw new JsonException("It is null.");
        }
        catch (JsonException failure)
        {
            throw new PraetorUnreachableException($"The agent's response cannot be read: {failure.Message}", failure);
        }
    }

    public static T Required<T>(T? field)
        where T : class =>
        field ?? throw new PraetorUnreachableException($"The agent's response has no {typeof(T).Name}.");
}

internal sealed record Created(string Id);

internal sealed class WordConverter<T>() : JsonStringEnumConverter<T>(JsonNamingPolicy.KebabCaseLower)
    where T : struct, Enum;
