using System.Text.Json;
using Praetor.Xds.Graph;

namespace Praetor.Xds.Authorization;

/// <summary>Checks the form of a JSON Web Key Set (RFC 7517, section 5). It does not check the numbers of a key.</summary>
internal static class KeySets
{
    /// <summary>Whether the set has a key. <c>{}</c> counts as an empty set.</summary>
    /// <exception cref="RenderException">The text is not a key set, or Envoy can use none of its keys.</exception>
    public static bool HasKeys(string text)
    {
        using var document = ParseJson(text);
        var set = document.RootElement;
        if (set.ValueKind == JsonValueKind.Object && set.GetPropertyCount() == 0)
        {
            return false;
        }

        if (FindMember(set, "keys") is not { ValueKind: JsonValueKind.Array } keys)
        {
            throw new RenderException("JWKS is not a key set. Put the keys into a list: {\"keys\": [...]}");
        }

        var usable = keys.EnumerateArray().Count(IsUsable);
        return usable > 0 || keys.GetArrayLength() == 0
            ? usable > 0
            : throw new RenderException("JWKS has no complete key of the type RSA, EC, OKP or oct");
    }

    private static JsonDocument ParseJson(string text)
    {
        try
        {
            return JsonDocument.Parse(text);
        }
        catch (JsonException)
        {
            // The parser's message is left out, because it can quote a secret key.
            throw new RenderException("JWKS is not a key set, because it is not JSON");
        }
    }

    /// <summary>An incomplete key and a key of an unknown type are skipped, as the RFC asks.</summary>
    private static bool IsUsable(JsonElement key)
    {
        string[] members = FindMember(key, "kty") switch
        {
            not { ValueKind: JsonValueKind.String } => [],
            { } type when type.ValueEquals("RSA") => ["n", "e"],
            { } type when type.ValueEquals("EC") => ["x", "y"],
            { } type when type.ValueEquals("OKP") => ["crv", "x"],
            { } type when type.ValueEquals("oct") => ["k"],
            _ => [],
        };
        return members.Length > 0 && members.All(it => FindMember(key, it)?.ValueKind == JsonValueKind.String);
    }

    private static JsonElement? FindMember(JsonElement value, string name) =>
        value.ValueKind == JsonValueKind.Object && value.TryGetProperty(name, out var member) ? member : null;
}
