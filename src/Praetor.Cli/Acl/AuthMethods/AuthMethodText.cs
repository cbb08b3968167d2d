using Praetor.Foundation.Text;
using Praetor.Model.Acl;

namespace Praetor.Cli.Acl.AuthMethods;

/// <summary>An auth method in the format <c>pretty</c>.</summary>
internal static class AuthMethodText
{
    public static string Format(AclAuthMethod method, bool showsMeta) =>
        new TextBlock(column: 15)
            .Add("Name", method.Name)
            .Add("Type", method.Type)
            .AddAny("DisplayName", method.DisplayName)
            .Add("Description", method.Description)
            .AddAny("MaxTokenTTL", method.MaxTokenTtl == GoDuration.Zero ? "" : method.MaxTokenTtl.ToString())
            .AddAny("TokenLocality", method.TokenLocality)
            .AddMeta(showsMeta, method)
            .Line("Config:") + AclJson.Text(AclJson.From(method)["Config"], indent: 2);

    public static string FormatListItem(AclAuthMethod method, bool showsMeta) =>
        TextBlock
            .Below(method.Name)
            .Add("Type", method.Type)
            .AddAny("DisplayName", method.DisplayName)
            .Add("Description", method.Description)
            .AddMeta(showsMeta, method)
            .ToString();
}
