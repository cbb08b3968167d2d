using System.Text.RegularExpressions;

namespace Praetor.Packages.Generator;

/// <summary>
/// An extensible enum: a struct with the known words of some fields, which can also hold the words of a newer agent.
/// </summary>
internal sealed partial record Words(string Name, string Summary, string Values, string Fields)
{
    // After a release, do not add a field that has been a string. That would change the type of its property.
    public static readonly Words[] All =
    [
        new(
            "AclBindType",
            "What a binding rule links a token to.",
            "service node role policy templated-policy",
            "AclBindingRule.BindType"
        ),
        new(
            "AuthMethodType",
            "How an auth method verifies a login.",
            "jwt oidc kubernetes aws-iam",
            "AclAuthMethod.Type AclAuthMethodSummary.Type"
        ),
        new(
            "CheckStatus",
            "The health that a check reports.",
            "passing warning critical maintenance",
            "AgentServiceHealth.AggregatedStatus CheckRegistration.Status CheckResult.Status "
                + "CheckUpdate.Status ServiceCheckRegistration.Status"
        ),
        new(
            "IntentionAction",
            "Whether an intention allows traffic.",
            "allow deny",
            "Intention.Action IntentionSource.Action PermissionRule.Action"
        ),
        new(
            "PeeringState",
            "The state of a cluster peering.",
            "PENDING ESTABLISHING ACTIVE FAILING DELETING TERMINATED",
            "PeeringDetails.State"
        ),
        new(
            "PraetorErrorCode",
            "The cause of an error, as in the header `X-Praetor-Error`.",
            string.Join(' ', ReadErrors().Select(it => it.Code)),
            ""
        ),
        new(
            "ServiceKind",
            "The role of an instance in the service mesh. An ordinary service has the default value.",
            "connect-proxy mesh-gateway terminating-gateway ingress-gateway api-gateway",
            "CatalogService.ServiceKind GatewayService.GatewayKind ServiceInstance.Kind ServiceRegistration.Kind "
                + "SidecarRegistration.Kind"
        ),
        new(
            "ServiceProtocol",
            "The protocol of a service or a listener in the service mesh.",
            "tcp http http2 grpc",
            "ApiGatewayListener.Protocol DiscoveryChain.Protocol ExposePath.Protocol GatewayService.Protocol "
                + "IngressListener.Protocol PeeringServiceMeta.Protocol ServiceDefaultsEntry.Protocol "
                + "UpstreamSettings.Protocol ChainOverrides.OverrideProtocol"
        ),
        new(
            "SessionBehavior",
            "What happens to the keys of a session when the session is invalidated.",
            "release delete",
            "SessionDefinition.Behavior SessionEntry.Behavior"
        ),
    ];

    public static string? FindType(string field) => Array.Find(All, it => it.Fields.Split(' ').Contains(field))?.Name;

    public void Write(Code code)
    {
        code.Gap();
        code.Comment("summary", Summary);
        code.Comment("remarks", "A newer agent can send other values. The default value is an empty text.");
        code.Line($"[JsonConverter(typeof(WordConverter<{Name}>))]");
        code.Block($"public readonly record struct {Name} : IWord<{Name}>", () => WriteMembers(code));
    }

    private void WriteMembers(Code code)
    {
        code.Line(
            $$"""
            private readonly string? _value;

            /// <summary>Creates a value from its text in the HTTP API.</summary>
            public {{Name}}(string? value) => _value = value is "" ? null : value;
            """
        );
        foreach (var value in Values.Split(' '))
        {
            var property = string.Concat(value.ToLowerInvariant().Split('-').Select(Names.Pascal));
            code.Gap();
            code.Comment("summary", $"The value `{value}`.");
            code.Line($"public static {Name} {property} => new(\"{value}\");");
        }

        if (Name is "PraetorErrorCode")
        {
            WriteErrors(code, "IsTemporary", it => it.Temporary is "Yes");
            WriteErrors(code, "IsPermanent", it => it.Temporary is "No");
            WriteErrors(code, "IsNotApplied", it => it.Applied is "No");
        }

        code.Line(
            $$"""

            /// <summary>Creates a value from its text in the HTTP API.</summary>
            public static implicit operator {{Name}}(string value) => new(value);

            /// <summary>Returns the text in the HTTP API.</summary>
            public override string ToString() => _value ?? "";

            static {{Name}} IWord<{{Name}}>.Create(string? value) => new(value);
            """
        );
    }

    private static void WriteErrors(Code code, string property, Func<Error, bool> holds)
    {
        var codes = ReadErrors().Where(holds).Select(it => $"\"{it.Code}\"");
        code.Line($"\ninternal bool {property} => _value\n    is {string.Join("\n    or ", codes)};");
    }

    private static IEnumerable<Error> ReadErrors() =>
        ErrorRow()
            .Matches(Repository.Read("docs/reference/errors.md"))
            .Select(it => new Error(it.Groups[1].Value, it.Groups[2].Value, it.Groups[3].Value));

    [GeneratedRegex(@"\n\| `([a-z-]+)` \|[^|]+\| (\w+) \| (\w+) \|")]
    private static partial Regex ErrorRow();

    private sealed record Error(string Code, string Temporary, string Applied);
}
