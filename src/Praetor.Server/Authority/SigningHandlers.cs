using System.Globalization;
using Praetor.Acl.Authorizer;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Text;
using Praetor.Mesh.Authority;
using Praetor.Mesh.Spiffe;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.Server.Requests;

namespace Praetor.Server.Authority;

/// <summary>The methods that sign: <c>ConnectCA.Sign</c> for leaves, <c>ConnectCA.SignIntermediate</c> for secondary datacenters.</summary>
internal sealed class SigningHandlers(LeafSigner signer, ServerSettings settings, IIdSource ids)
{
    public void AddTo(AuthorityMethodTable table)
    {
        table.Add(CAMethods.Sign, AnsweredBy.Leader, SignLeafAsync);
        table.Add(CAMethods.SignIntermediate, AnsweredBy.Leader, SignIntermediateAsync);
    }

    private ValueTask<IssuedCert> SignLeafAsync(
        CASignRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        var asked = signer.RequestOf(request.CSR);
        return DenialOf(asked.Id, caller.Rights) is { } denial
            ? throw new AuthorityException(denial)
            : signer.SignAsync(asked, cancellationToken);
    }

    private static RpcError? DenialOf(SpiffeId id, Authorizer rights) =>
        id switch
        {
            ServiceSpiffeId service => rights.Require(AclResource.Service, AclAccess.Write, service.Service),
            AgentSpiffeId agent => rights.Require(AclResource.Node, AclAccess.Write, agent.Node),
            MeshGatewaySpiffeId => rights.Require(AclResource.Mesh, AclAccess.Write),
            ServerSpiffeId => rights.Require(AclResource.Acl, AclAccess.Write),
            _ => RpcError.PermissionDenied,
        };

    private async ValueTask<string> SignIntermediateAsync(
        CASignRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        var refusal = settings.IsPrimary
            ? caller.Rights.Require(AclResource.Operator, AclAccess.Write)
            : RpcError.Invalid("not the primary datacenter");
        if (refusal is not null)
        {
            throw new AuthorityException(refusal);
        }

        var authority = await signer.ReadyAsync(cancellationToken);
        var asked = signer.ContentOf(request.CSR);
        var names = AuthorityNames.OfSecondary(authority.Provider.Name, authority.TrustDomain, ids);
        var fault = asked.Names.Uris switch
        {
            { Count: > 1 } uris => string.Create(
                CultureInfo.InvariantCulture,
                $"incoming CSR has unexpected number of URIs: {uris.Count}"
            ),
            [var uri] when !NameCase.Same(uri, names.Uris[0]) =>
                $"incoming CSR domain {GoQuote.Quote(uri)} is not valid for our domain {GoQuote.Quote(names.Uris[0])}",
            _ => LeafRules.FaultOf(asked.Key),
        };
        return fault is null
            ? await authority.Provider.SignIntermediateAsync(new(request.CSR, asked.Key, names), cancellationToken)
            : throw new AuthorityException(fault);
    }
}
