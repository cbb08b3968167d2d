using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.Machines;
using Praetor.Model.Settings;
using Praetor.State;

namespace Praetor.Server.Rotation;

/// <summary>Finds what would stop working if the tokens from before a time were deleted. Pure.</summary>
internal static class TokenUses
{
    /// <summary>Returns a phrase such as "the node c1" by accessor ID. It may also have entries for newer tokens.</summary>
    /// <param name="aliveNodes">The names of the alive members of the LAN pool.</param>
    public static Dictionary<string, string> Find(
        StateView state,
        GoTime before,
        IEnumerable<string> aliveNodes,
        ServerSettings settings
    )
    {
        var uses = new Dictionary<string, string>(StringComparer.Ordinal) { [DnsAccess.Accessor] = "DNS" };
        if (state.AclTokenBySecret(settings.Acl.InitialManagement) is { } initial)
        {
            uses[initial.AccessorID] = "acl.tokens.initial_management, from which a leader would create it again";
        }

        foreach (var query in state.PreparedQueries(null).Value)
        {
            if (state.AclTokenBySecret(query.Token) is { } captured)
            {
                uses[captured.AccessorID] = $"the prepared query {query.ID}";
            }
        }

        var byNode = (
            from token in state.AclTokens()
            from identity in token.NodeIdentities ?? []
            where identity.Datacenter == settings.Datacenter
            select (identity.NodeName, Token: token)
        ).ToLookup(static it => it.NodeName, static it => it.Token, NameCase.Comparer);
        foreach (var node in aliveNodes)
        {
            // A newer token does not replace the token of the join, which the node keeps in its configuration.
            var hasNewer = byNode[node].Any(it => it.CreateTime >= before);
            var joined = MachineTokens.DeriveAgentAccessor(node);
            foreach (var token in byNode[node].Where(it => !hasNewer || it.AccessorID == joined))
            {
                uses[token.AccessorID] = $"the node {node}";
            }
        }

        foreach (var instance in state.AllInstances(null, peer: "").Value)
        {
            if (instance is { Node: { } node, Service: { Kind: not ServiceKinds.ConnectProxy } service })
            {
                AddInstance(node.Name, service);
            }
        }

        return uses;

        void AddInstance(string node, NodeService service)
        {
            var noun = service.Kind == ServiceKinds.Typical ? "service" : "gateway";
            List<AclToken> tokens =
            [
                .. new[] { InstanceAccessors.DeriveFirst, InstanceAccessors.DeriveSecond }
                    .Select(derive => derive(noun, settings.Datacenter, node, service.ID))
                    .Select(it => state.AclTokenByAccessor(it))
                    .OfType<AclToken>(),
            ];
            var hasNewer = tokens.Exists(it => it.CreateTime >= before);
            foreach (var token in tokens)
            {
                // The registration shows whether `update` has installed the newer token.
                if (
                    !hasNewer
                    || service.Meta?.Values.Contains(InstanceAccessors.DeriveFingerprint(token.SecretID)) == true
                )
                {
                    uses[token.AccessorID] = $"the {noun} {service.ID} on {node}";
                }
            }
        }
    }
}
