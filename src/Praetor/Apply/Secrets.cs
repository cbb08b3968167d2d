using System.Text.Json.Nodes;
using Praetor.Model.Acl;
using Praetor.Model.Acl.AuthMethodConfigs;
using Praetor.Model.ConfigEntries;

namespace Praetor.Apply;

/// <summary>Knows the four secret fields. In a file, <c>&lt;hidden&gt;</c> stands for the stored value.</summary>
internal static class Secrets
{
    public static JsonObject Hide(ManagedObject item)
    {
        var body = item.Type.ToBody(item);
        foreach (var field in Find(item, body))
        {
            field.Owner[field.Key] = AclToken.HiddenSecret;
        }

        return body;
    }

    /// <summary>Replaces each hidden secret of an object with the value that the source has.</summary>
    public static ManagedObject Fill(ManagedObject item, ManagedObject? source)
    {
        if (source is null || FindHidden(item) is null)
        {
            return item;
        }

        var body = item.Type.ToBody(item);
        var known = Find(source);
        foreach (var field in Find(item, body).Where(static it => it.Value == AclToken.HiddenSecret))
        {
            field.Owner[field.Key] = known.Find(it => it.Name == field.Name)?.Value ?? AclToken.HiddenSecret;
        }

        return item.Type.WithBody(item, body);
    }

    /// <summary>The name of a secret field whose value is unknown, or null.</summary>
    public static string? FindHidden(ManagedObject item) =>
        Find(item).Find(static it => it.Value == AclToken.HiddenSecret)?.Name;

    /// <summary>Removes the object's secrets from an error text, which may quote a rejected value.</summary>
    public static string Redact(string text, ManagedObject item) =>
        Find(item)
            .Where(static it => it.Value.Length > 0)
            .Aggregate(
                text,
                static (rest, it) => rest.Replace(it.Value, AclToken.HiddenSecret, StringComparison.Ordinal)
            );

    private static bool MayHave(ManagedObject item) =>
        item.Type == ObjectType.AuthMethods
        || item.Type == ObjectType.Queries
        || item.Entry?.Kind == ConfigEntryKinds.InlineCertificate;

    private static List<Field> Find(ManagedObject item) => MayHave(item) ? Find(item, item.Type.ToBody(item)) : [];

    private static List<Field> Find(ManagedObject item, JsonObject body)
    {
        var owner = item.Type == ObjectType.AuthMethods ? body["Config"] as JsonObject : body;
        if (owner is null || !MayHave(item))
        {
            return [];
        }

        return
        [
            .. from pair in owner
            // The keys of an auth method's configuration are stored in the user's spelling.
            let name = (OidcConfig.Shape.Find(pair.Key) ?? KubernetesConfig.Shape.Find(pair.Key))?.Name ?? pair.Key
            where name is "PrivateKey" or "Token" or "OIDCClientSecret" or "ServiceAccountJWT"
            select new Field(name, owner.GetText(pair.Key)) { Owner = owner, Key = pair.Key },
        ];
    }

    private sealed record Field(string Name, string Value)
    {
        public required JsonObject Owner { get; init; }

        public required string Key { get; init; }
    }
}
