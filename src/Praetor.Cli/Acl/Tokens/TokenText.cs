using Praetor.Cli.Acl.Grants;
using Praetor.Cli.Output;
using Praetor.Model.Acl;

namespace Praetor.Cli.Acl.Tokens;

/// <summary>A token in the format <c>pretty</c>.</summary>
internal static class TokenText
{
    public static string Format(AclToken token, bool showsMeta) =>
        FormatHead(token, showsMeta).AddGrants(GrantSet.From(token)).ToString();

    public static TextBlock FormatHead(AclToken token, bool showsMeta) =>
        new TextBlock(column: 18)
            .Add("AccessorID", token.AccessorID)
            .Add("SecretID", token.SecretID)
            .Add("Description", token.Description)
            .Add("Local", token.Local ? "true" : "false")
            .AddAny("Auth Method", token.AuthMethod.Length == 0 ? "" : $"{token.AuthMethod} (Namespace: )")
            .Add("Create Time", TimeText.Format(token.CreateTime))
            .AddAny("Expiration Time", token.ExpirationTime is { IsZero: false } end ? TimeText.Format(end) : "")
            .AddMeta(showsMeta, token, token.Hash);
}
