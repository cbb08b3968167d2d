using System.Text.Json;
using Praetor.Xds.Graph;

namespace Praetor.Xds.Authorization;

/// <summary>Checks the form of a JSON Web Key Set (RFC 7517, section 5). It does not check the numbers of a key.</summary>
internal static class KeySets
{
    /// <summary>Whether the set has a key. <c>{}</c> counts as an empty set.</summary>
    /// <exception cref="RenderException">The text is not a key set, or none of its keys has a type that Envoy knows.</exception>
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
            : throw new RenderException("JWKS has no key of the type RSA, EC, OKP or oct");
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

    /// <summary>A key of an unknown type is skipped, as the RFC asks. An incomplete key is an error.</summary>
    private static bool IsUsable(JsonElement key)
    {
        string[] members = FindMember(key, "kty") switch
        {
            not { ValueKind: JsonValueKind.String } => ["kty"],
            { } type when type.ValueEquals("RSA") => ["n", "e"],
            { } type when type.ValueEquals("EC") => ["x", "y"],
            { } type when type.ValueEquals("OKP") => ["crv", "x"],
            { } type when type.ValueEquals("oct") => ["k"],
            _ => [],
        };
        return Array.Find(members, it => FindMember(key, it)?.ValueKind != JsonValueKind.String) is { } missing
            ? throw new RenderException($"a key in JWKS lacks the member \"{missing}\"")
            : members.Length > 0;
    }

    private static JsonElement? FindMember(JsonElement value, string name) =>
        value.ValueKind == JsonValueKind.Object && value.TryGetProperty(name, out var member) ? member : null;
}
