using Praetor.Foundation.Text;

namespace Praetor.Acl.Rules;

/// <summary>
/// The rules of a templated policy. Service and node identities use the templates <c>builtin/service</c> and
/// <c>builtin/node</c>.
/// </summary>
public sealed record PolicyTemplate
{
    private const string ApiGateway = "builtin/api-gateway";
    private const string Variable = "{{.Name}}";

    public static PolicyTemplate Service { get; } =
        new()
        {
            Id = "00000000-0000-0000-0000-000000000003",
            Name = "builtin/service",
            Description =
                "Gives the token or role permissions to register a service and its sidecar proxy, and to discover services and nodes.",
            Template =
                Write("service") + Write("service", Variable + "-sidecar-proxy") + ReadAll("service") + ReadAll("node"),
        };

    public static PolicyTemplate Node { get; } =
        new()
        {
            Id = "00000000-0000-0000-0000-000000000004",
            Name = "builtin/node",
            Description =
                "Gives the token or role permissions to register a node and to discover services, as its agent does.",
            Template = Write("node") + ReadAll("service"),
        };

    /// <summary>All templates, in the order of their names.</summary>
    public static IReadOnlyList<PolicyTemplate> All { get; } =
    [
        new()
        {
            Id = "00000000-0000-0000-0000-000000000008",
            Name = ApiGateway,
            Description = "Gives the token or role permissions to run an API gateway.",
            Template = "\nmesh = \"read\"" + ReadAll("node") + ReadAll("service") + Write("service"),
        },
        new()
        {
            Id = "00000000-0000-0000-0000-000000000005",
            Name = "builtin/dns",
            Description =
                "Gives the token or role permissions to answer DNS queries for nodes, services and prepared queries.",
            Template = ReadAll("node") + ReadAll("service") + ReadAll("query"),
        },
        Node,
        new()
        {
            Id = "00000000-0000-0000-0000-000000000009",
            Name = "builtin/nomad-client",
            Description = "Gives the token or role permissions to run a Nomad client.",
            Template = ReadAll("agent") + ReadAll("node") + Write("service_prefix", "") + ReadAll("key"),
        },
        new()
        {
            Id = "00000000-0000-0000-0000-000000000006",
            Name = "builtin/nomad-server",
            Description = "Gives the token or role permissions to run a Nomad server.",
            Template = "\nacl = \"write\"" + ReadAll("agent") + ReadAll("node") + Write("service_prefix", ""),
        },
        Service,
    ];

    public required string Id { get; init; }

    public required string Name { get; init; }

    public required string Description { get; init; }

    /// <summary>The rules, with <c>{{.Name}}</c> in place of the variable.</summary>
    public required string Template { get; init; }

    public bool NeedsName => Template.Contains(Variable, StringComparison.Ordinal);

    /// <summary>The JSON schema of the variables; empty if there are none.</summary>
    public string Schema =>
        NeedsName
            ? """{"type":"object","properties":{"name":{"type":"string","minLength":1}},"required":["name"]}"""
            : "";

    /// <summary>Why the template cannot be used with a name; null if it can.</summary>
    public string? Validate(string name)
    {
        // Consul does not require the name of an API gateway to be in lower case.
        var allowsCapitals = Name == ApiGateway;
        if (!NeedsName || (allowsCapitals ? ObjectNames.IsRole(name) : ObjectNames.IsIdentity(name)))
        {
            return null;
        }

        return name.Length == 0
            ? "name is required"
            : $"{GoQuote.Quote(name)} is an invalid name. Only {(allowsCapitals ? "" : "lowercase ")}alphanumeric characters, '-' and '_' are allowed";
    }

    public static PolicyTemplate? Find(string name) => All.FirstOrDefault(template => template.Name == name);

    /// <summary>
    /// The rules for a name. The name is escaped, so one that was stored without validation cannot add rules.
    /// </summary>
    public string Render(string name) =>
        Template.Replace(Variable, GoQuote.QuoteWhole(name)[1..^1], StringComparison.Ordinal);

    private static string Write(string kind, string name = Variable) =>
        $"\n{kind} \"{name}\" {{\n\tpolicy = \"write\"\n}}";

    private static string ReadAll(string resource) => $"\n{resource}_prefix \"\" {{\n\tpolicy = \"read\"\n}}";
}
