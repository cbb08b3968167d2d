using Praetor.Model.Acl;

namespace Praetor.Cli.Acl.BindingRules;

/// <summary>A binding rule in the format <c>pretty</c>.</summary>
internal static class BindingRuleText
{
    public static string Format(AclBindingRule rule, bool showsMeta) =>
        WithDetails(new TextBlock().Add("ID", rule.ID), rule, showsMeta);

    public static string FormatListItem(AclBindingRule rule, bool showsMeta) =>
        WithDetails(TextBlock.Below(rule.ID), rule, showsMeta);

    private static string WithDetails(TextBlock head, AclBindingRule rule, bool showsMeta) =>
        head.Add("AuthMethod", rule.AuthMethod)
            .Add("Description", rule.Description)
            .Add("BindType", rule.BindType)
            .Add("BindName", rule.BindName)
            .AddAny("BindVars", rule.BindVars is { } variables ? $"name={variables.Name}" : "")
            .Add("Selector", rule.Selector)
            .AddMeta(showsMeta, rule)
            .ToString();
}
