using System.Text;
using Praetor.Acl.Authorizer;
using Praetor.Foundation.Wire;
using Praetor.Gossip.Pool;
using Praetor.Model.Keyrings;
using Praetor.Model.Rpc;
using Praetor.Server.Requests;

namespace Praetor.Server.Gossip;

/// <summary>
/// Lists, installs, uses and removes gossip keys on all members: <c>Internal.KeyringOperation</c>. Any server can
/// handle the request. The server that gets the client's request also changes the WAN pool, and forwards the request to
/// one server of each other datacenter, which changes only its LAN pool.
/// </summary>
/// <param name="lan">The LAN pool.</param>
/// <param name="wan">The WAN pool; null where it is disabled.</param>
/// <param name="directory">Knows the other datacenters.</param>
/// <param name="forwarding">Calls a server there.</param>
/// <param name="settings">Gives the name of this datacenter.</param>
internal sealed class KeyringHandlers(
    GossipPool lan,
    GossipPool? wan,
    ServerDirectory directory,
    RequestForwarding forwarding,
    ServerSettings settings
)
{
    private static readonly SortedList<string, int> NoKeys = new(StringComparer.Ordinal);

    public void AddTo(MethodTable table) => table.Add(KeyringMethods.Operation, ServedBy.AnyServer, OperateAsync);

    private async ValueTask<RpcResult<KeyringResponses>> OperateAsync(
        KeyringRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (ParseOperation(request.Operation) is not { } operation)
        {
            return RpcError.Invalid($"unknown keyring operation: {request.Operation}");
        }

        var access = operation == KeyOperation.List ? AclAccess.Read : AclAccess.Write;
        if (caller.Permissions.Require(AclResource.Keyring, access) is { } denial)
        {
            return denial;
        }

        if (request.LocalOnly && operation != KeyOperation.List)
        {
            // A local-only change would leave the members of other datacenters with the old keys.
            return RpcError.Invalid("local-only can only be set for list requests");
        }

        // Finish a change even if the client disconnects. Otherwise the gossip pools could end up with different keys.
        var aborted = operation == KeyOperation.List ? cancellationToken : CancellationToken.None;
        var isForAll = !request.Forwarded && !request.LocalOnly;
        var others = isForAll
            ? directory
                .Datacenters()
                .Where(name => name != settings.Datacenter)
                .Select(name => ForwardAsync(name, request, aborted))
            : [];
        var elsewhere = Task.WhenAll(others);
        List<KeyringResponse> responses = [];
        if (isForAll && wan is not null)
        {
            responses.Add(await RequestAsync(wan, isWan: true, operation, request, aborted));
        }

        responses.Add(await RequestAsync(lan, isWan: false, operation, request, aborted));
        responses.AddRange((await elsewhere).SelectMany(static it => it));
        return new KeyringResponses { Responses = responses };
    }

    private static KeyOperation? ParseOperation(string operation) =>
        operation switch
        {
            KeyringOperation.List => KeyOperation.List,
            KeyringOperation.Install => KeyOperation.Install,
            KeyringOperation.Use => KeyOperation.Use,
            KeyringOperation.Remove => KeyOperation.Remove,
            _ => null,
        };

    private async ValueTask<KeyringResponse> RequestAsync(
        GossipPool pool,
        bool isWan,
        KeyOperation operation,
        KeyringRequest request,
        CancellationToken cancellationToken
    )
    {
        var response = new KeyringResponse
        {
            IsWan = isWan,
            Datacenter = settings.Datacenter,
            Keys = NoKeys,
            PrimaryKeys = NoKeys,
        };
        byte[] key;
        try
        {
            key = GoBase64.Decode(Encoding.UTF8.GetBytes(request.Key));
        }
        catch (JsonFormatException malformed)
        {
            return response with { Error = malformed.Message };
        }

        var relays = (byte)Math.Clamp(request.RelayFactor, 0, byte.MaxValue);
        var result = await pool.ChangeKeysAsync(operation, key, relays, cancellationToken);
        return response with
        {
            Messages = result.Messages,
            Keys = result.Keys,
            PrimaryKeys = result.PrimaryKeys,
            NumNodes = result.Members,
            Error = result.Error ?? "",
        };
    }

    /// <summary>
    /// Forwards the operation to another datacenter's LAN pool. A failure becomes a response, because an operator must
    /// see which datacenters were not reached before removing the old key.
    /// </summary>
    private async Task<IReadOnlyList<KeyringResponse>> ForwardAsync(
        string datacenter,
        KeyringRequest request,
        CancellationToken cancellationToken
    )
    {
        var result = await forwarding.ToDatacenterAsync(
            datacenter,
            KeyringMethods.Operation,
            request with
            {
                Forwarded = true,
            },
            cancellationToken
        );
        return result.TryGet(out var reply, out var error)
            ? reply.Responses ?? []
            :
            [
                new KeyringResponse
                {
                    Datacenter = datacenter,
                    Keys = NoKeys,
                    PrimaryKeys = NoKeys,
                    Error = error.Text,
                },
            ];
    }
}
