using Praetor.Acl.Authorizer;
using Praetor.Acl.Rules;
using Praetor.Foundation.Hcl;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;
using Praetor.RestClient.Requests;

namespace Praetor.Apply.Types;

/// <summary>ACL policies. A file in HCL has only the rules, and a file in JSON is the API's body.</summary>
internal sealed class PolicyType() : ObjectType("policies")
{
    private const string Rules = "Rules";

    public override bool AcceptsHcl => true;

    public static bool HasBuiltInName(ManagedObject policy) =>
        policy.Name is "global-management" or "builtin/global-read-only";

    /// <summary>The servers ignore a misspelled resource, so its rule would silently grant nothing.</summary>
    public static void WarnOfUnknownKeys(ManagedObject policy, Problems problems)
    {
        if (!HclTree.TryRead(policy.Body.GetText(Rules), out var document, out _))
        {
            return;
        }

        foreach (var entry in document.Entries)
        {
            var key = NameCase.Lower(entry.Key);
            var isPrefix = key.EndsWith("_prefix", StringComparison.Ordinal);
            var resource = AclNames.ParseResource(isPrefix ? key[..^"_prefix".Length] : key);
            if (resource is not { } known || known == AclResource.Intention || (isPrefix && !known.HasNames))
            {
                var place = policy.File.EndsWith(".json", StringComparison.OrdinalIgnoreCase)
                    ? ", line of Rules "
                    : ":";
                problems.AddWarning(
                    $"{policy.File}{place}{entry.Position.Line}",
                    $"the servers ignore the unknown resource {GoQuote.Quote(entry.Key)}. Check its spelling"
                );
            }
        }
    }

    /// <summary>Finds the tokens of this datacenter that use the pruned policies or roles.</summary>
    /// <param name="parameter">The filter of the list of tokens.</param>
    public static async Task ReadTokensAsync(ObjectType type, string parameter, ClusterApi api, ClusterState state)
    {
        const string Path = "/v1/acl/tokens";
        var pruned = state
            .Directory.Pruned.Keys.Select(it => state.Objects.GetValueOrDefault(it))
            .OfType<ManagedObject>()
            .Where(it => it.Type == type)
            .ToList();
        var responses = await api.ReadEachAsync(
            pruned,
            it => api.SendAsync(ClusterApi.Read(Path).With(parameter, it.Id))
        );
        foreach (var (item, response) in pruned.Zip(responses))
        {
            state.Tokens[item.Key] =
            [
                .. ClusterApi.ToJson(response, Path).ListObjects().Select(static it => it.GetText("AccessorID")),
            ];
        }
    }

    public override ManagedObject Parse(string name, string text, bool isHcl)
    {
        var policy = isHcl ? new AclPolicy { Rules = text } : JsonBodies.ReadFile<AclPolicy>(text);
        return Create(policy with { Name = RequireName(name, policy.Name) });
    }

    /// <summary>The list has no rules. A policy is read only if the hash in the list does not prove that it equals its file.</summary>
    public override async Task ReadAsync(ClusterApi api, ClusterState state)
    {
        var unknown = new List<string>();
        foreach (
            var stub in (await api.GetAsync("/v1/acl/policies")).ListObjects().Select(JsonBodies.ToRecord<AclPolicy>)
        )
        {
            var file = state.Directory.Objects.GetValueOrDefault(ToKey(stub.Name));
            var guess = stub with { Rules = file?.Body.GetText(Rules) ?? "" };
            var item = Create(guess);
            state.Add(item);
            if (
                file is null
                    ? state.IsExport && state.Covers.Includes(item)
                    : !guess.Hashed().Hash.AsSpan().SequenceEqual(stub.Hash)
            )
            {
                unknown.Add(stub.ID);
            }
        }

        foreach (
            var policy in await api.ReadEachAsync(unknown, id => api.GetAsync($"/v1/acl/policy/{GoUrl.Segment(id)}"))
        )
        {
            state.Add(Create(JsonBodies.ToRecord<AclPolicy>(policy)));
        }

        await ReadTokensAsync(this, "policy", api, state);
    }

    public override string? Validate(ManagedObject wanted, ManagedObject? stored) =>
        ObjectNames.ValidatePolicy(wanted.Name) is { } invalid
            ? $"invalid policy name. {invalid}"
            : PolicyParser.ValidateNew(wanted.Body.GetText(Rules));

    public override string Describe(ManagedObject item) =>
        string.Concat(
            ToBody(item)
                .Where(static it => it.Key != Rules)
                .Select(static it => $"# {it.Key}: {it.Value?.ToJsonString()}\n")
        ) + item.Body.GetText(Rules);

    public override (string Path, string Text) Export(ManagedObject item)
    {
        // Reading a text file would change a carriage return or a byte order mark.
        var rules = item.Body.GetText(Rules);
        var isPlain =
            ToBody(item).All(static it => it.Key is "Name" or Rules) && rules.AsSpan().IndexOfAny('\r', '\ufeff') < 0;
        return isPlain ? ($"{EscapeName(item.Name)}.hcl", rules) : base.Export(item);
    }

    public override Task<string?> WriteAsync(ClusterApi api, Step step) =>
        api.WriteByIdAsync("/v1/acl/policy", step.Changes[0]);

    private ManagedObject Create(AclPolicy policy) =>
        new(this, policy.Name)
        {
            Body = JsonBodies.FromRecord(policy),
            Id = policy.ID,
            Exemption = policy.ID is ReservedAclIds.ManagementPolicy or ReservedAclIds.ReadOnlyPolicy
                ? "is built in"
                : null,
        };
}
