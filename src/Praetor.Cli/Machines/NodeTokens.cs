using Praetor.Model.Machines;
using Praetor.RestClient;

namespace Praetor.Cli.Machines;

/// <summary>
/// Deletes the agent token from a node's join, and the agent tokens that an operator has created for the node by hand.
/// Such a token would keep a revoked node working, and would prevent the next join under the node's name.
/// </summary>
public static class NodeTokens
{
    /// <returns>Whether the node had such a token.</returns>
    public static async Task<bool> DeleteAsync(
        ApiClient client,
        string node,
        string datacenter,
        CancellationToken cancellationToken
    )
    {
        var accessor = MachineTokens.DeriveAgentAccessor(node);
        var tokens = (await client.Acl.Tokens.ListAsync(new(), cancellationToken))
            .Where(it => it.AccessorID == accessor || MachineTokens.HasOnlyIdentity(it, node, datacenter))
            .ToList();
        foreach (var token in tokens)
        {
            await client.Acl.Tokens.DeleteAsync(token.AccessorID, cancellationToken);
        }

        return tokens.Count > 0;
    }
}
