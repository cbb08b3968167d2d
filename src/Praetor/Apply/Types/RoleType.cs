using System.Text.Json.Nodes;
using Praetor.Acl.Rules;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Acl;
using Praetor.Server.Acl.Objects;

namespace Praetor.Apply.Types;

/// <summary>ACL roles. Their lists are sets, and their links use names, because IDs differ between clusters.</summary>
internal sealed class RoleType() : ObjectType("roles")
{
    public static IEnumerable<ManagedObject> ListPolicies(ManagedObject role) =>
        (role.Body?["Policies"]).ListObjects().Select(static it => new ManagedObject(Policies, it.GetText("Name")));

    public override ManagedObject Parse(string name, string text, bool isHcl)
    {
        var role = JsonBodies.ReadFile<AclRole>(text);
        return role.Policies?.Any(static it => it.Name.Length == 0) == true
            ? throw new JsonFormatException("each item of Policies needs the policy's Name")
            : Create(role with { Name = RequireName(name, role.Name) });
    }

    public override async Task ReadAsync(ClusterApi api, ClusterState state)
    {
        foreach (var role in (await api.GetAsync("/v1/acl/roles")).ListObjects())
        {
            state.Add(Create(JsonBodies.ToRecord<AclRole>(role)));
        }

        await PolicyType.ReadTokensAsync(this, "role", api, state);
    }

    /// <summary>The servers return a link in the spelling of the policy's name.</summary>
    public override bool IsSame(ManagedObject wanted, ManagedObject stored)
    {
        var (left, right) = (ToBody(wanted), ToBody(stored));
        left.Remove("Policies");
        right.Remove("Policies");
        return JsonNode.DeepEquals(left, right)
            && ListPolicies(wanted)
                .Select(static it => it.Key)
                .SequenceEqual(ListPolicies(stored).Select(static it => it.Key));
    }

    public override string? Validate(ManagedObject wanted, ManagedObject? stored) =>
        ObjectNames.IsRole(wanted.Name)
            ? IdentityValidation.Validate(JsonBodies.ToRecord<AclRole>(ToBody(wanted)))
            : "a role's name may contain only letters, digits, - and _";

    public override Task<string?> WriteAsync(ClusterApi api, Step step) =>
        api.WriteByIdAsync("/v1/acl/role", step.Changes[0]);

    private static List<T> Sort<T>(IEnumerable<T>? items)
        where T : IJsonRecord<T> =>
        [
            .. (items ?? []).OrderBy(
                static it => NameCase.Lower(JsonBodies.FromRecord(it).ToJsonString()),
                StringComparer.Ordinal
            ),
        ];

    private ManagedObject Create(AclRole role)
    {
        var sorted = role with
        {
            Policies = Sort(
                role.Policies?.DistinctBy(static it => it.Name, NameCase.Comparer)
                    .Select(static it => it with { ID = "" })
            ),
            ServiceIdentities = Sort(IdentityValidation.Merged(role.ServiceIdentities)),
            NodeIdentities = Sort(IdentityValidation.Merged(role.NodeIdentities)),
            TemplatedPolicies = Sort(
                IdentityValidation.Merged(role.TemplatedPolicies)?.Select(static it => it with { TemplateID = "" })
            ),
        };
        return new ManagedObject(this, role.Name) { Body = JsonBodies.FromRecord(sorted), Id = role.ID };
    }
}
