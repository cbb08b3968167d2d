using System.Globalization;
using Praetor.Acl.Authorizer;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Text;
using Praetor.Mesh.CA;
using Praetor.Mesh.Spiffe;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.Server.Requests;

namespace Praetor.Server.CA;

/// <summary>
/// Handles the RPC methods that sign certificates. <c>ConnectCA.Sign</c> signs leaf certificates, and
/// <c>ConnectCA.SignIntermediate</c> signs the intermediate certificates of secondary datacenters.
/// </summary>
internal sealed class SigningHandlers(LeafSigner signer, ServerSettings settings, IIdSource ids)
{
    public void AddTo(CAMethodTable table)
    {
        table.Add(CAMethods.Sign, ServedBy.Leader, SignLeafAsync);
        table.Add(CAMethods.SignIntermediate, ServedBy.Leader, SignIntermediateAsync);
    }

    private ValueTask<IssuedCert> SignLeafAsync(
        CASignRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        var requested = signer.ParseRequest(request.CSR);
        return Authorize(requested.Id, caller.Permissions) is { } denial
            ? throw new CAException(denial)
            : signer.SignAsync(requested, caller.Author, cancellationToken);
    }

    private static RpcError? Authorize(SpiffeId id, Authorizer permissions) =>
        id switch
        {
            ServiceSpiffeId service => permissions.Require(AclResource.Service, AclAccess.Write, service.Service),
            AgentSpiffeId agent => permissions.Require(AclResource.Node, AclAccess.Write, agent.Node),
            MeshGatewaySpiffeId => permissions.Require(AclResource.Mesh, AclAccess.Write),
            ServerSpiffeId => permissions.Require(AclResource.Acl, AclAccess.Write),
            _ => RpcError.PermissionDenied,
        };

    private async ValueTask<string> SignIntermediateAsync(
        CASignRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        var rejection = settings.IsPrimary
            ? caller.Permissions.Require(AclResource.Operator, AclAccess.Write)
            : RpcError.Invalid("not the primary datacenter");
        if (rejection is not null)
        {
            throw new CAException(rejection);
        }

        var ca = await signer.ReadyAsync(caller.Author, cancellationToken);
        var requested = signer.ParseContent(request.CSR);
        var names = CANames.CreateForSecondary(ca.Provider.Name, ca.TrustDomain, ids);
        var fault = requested.Names.Uris switch
        {
            { Count: > 1 } uris => string.Create(
                CultureInfo.InvariantCulture,
                $"incoming CSR has unexpected number of URIs: {uris.Count}"
            ),
            [var uri] when !NameCase.Same(uri, names.Uris[0]) =>
                $"incoming CSR domain {GoQuote.Quote(uri)} is not valid for our domain {GoQuote.Quote(names.Uris[0])}",
            _ => LeafRules.Validate(requested.Key),
        };
        return fault is null
            ? await ca.Provider.SignIntermediateAsync(new(request.CSR, requested.Key, names), cancellationToken)
            : throw new CAException(fault);
    }
}
