using System.Net;
using System.Net.Security;
using System.Security.Authentication;
using Praetor.Certificates.Connections;
using Praetor.Certificates.Trust;
using Praetor.Composition;
using Praetor.Model.Machines;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;
using Praetor.Rpc.Pool;
using Praetor.Rpc.Port;

namespace Praetor.Machines;

/// <summary>
/// Asks one server to admit this node. The join token's secret is sent only after the server has been verified against
/// the CA that the token pins.
/// </summary>
internal sealed class PinnedServer(JoinToken token, IPEndPoint address)
{
    /// <inheritdoc cref="MachineRequest.Nonce"/>
    public string Nonce { get; init; } = "";

    /// <summary>Null for a node that joins for the first time.</summary>
    public RepairedNode? Repair { get; init; }

    public async Task<RpcResult<(Admission Admission, string CACertificates)>> JoinAsync(
        string node,
        CancellationToken cancellationToken
    )
    {
        var offer = await RequestCAAsync(token.Datacenter, address, cancellationToken);
        if (!offer.TryGet(out var offered, out var error))
        {
            return error;
        }

        if (JoinToken.ComputePin(offered.Pem) != token.Pin || CertificateTrust.FromPem(offered.Pem) is not { } trust)
        {
            return RpcError.Invalid("the server's CA certificate does not match the CA in the join token");
        }

        var request = new MachineRequest
        {
            Token = token.Secret,
            Node = node,
            Nonce = Nonce,
            IsServer = token.IsForServers,
            Repair = Repair,
        };

        // Records a TLS handshake failure. The link reports that failure as an unreachable server, which the caller
        // would otherwise retry.
        RpcError? rejection = null;
        var link = LinkTo(token.Datacenter, address, trust, reason => rejection = reason);
        var method = Repair is null ? MachineMethods.Join : MachineMethods.Repair;
        var response = await link.CallAsync(method, request, cancellationToken);
        return response.TryGet(out var admission, out error)
            ? RpcResult.Success((admission, offered.Pem))
            : rejection ?? error;
    }

    /// <summary>
    /// Fetches the CA certificates without verifying the server. The request is empty, because an attacker could
    /// receive it.
    /// </summary>
    public static ValueTask<RpcResult<MachineCACertificates>> RequestCAAsync(
        string datacenter,
        IPEndPoint address,
        CancellationToken cancellationToken
    ) =>
        LinkTo(datacenter, address, trust: null, static _ => { })
            .CallAsync(MachineMethods.CACertificates, new(), cancellationToken);

    internal static FirstCallLink LinkTo(
        string datacenter,
        IPEndPoint address,
        CertificateTrust? trust,
        Action<RpcError> rejected
    )
    {
        var options = new TlsClient { Trust = trust }.Options(NodeMachine.NameForJoins(datacenter));
        var tls = new PortTls
        {
            IsRequiredOutgoing = true,
            Connect = (connection, _, ended) => ConnectAsync(connection, options, rejected, ended),
        };
        return new(
            new ServerDialer(() => tls, TimeProvider.System),
            new ServerAddress("", datacenter, address.ToString(), UsesTls: true),
            TimeProvider.System
        );
    }

    private static async ValueTask<SslStream> ConnectAsync(
        Stream connection,
        SslClientAuthenticationOptions options,
        Action<RpcError> rejected,
        CancellationToken cancellationToken
    )
    {
        var tls = new SslStream(connection);
        try
        {
            await tls.AuthenticateAsClientAsync(options, cancellationToken);
            return tls;
        }
        catch (AuthenticationException failure)
        {
            await tls.DisposeAsync();
            var rejection = RpcError.Invalid($"TLS handshake failed: {failure.GetBaseException().Message}");
            rejected(rejection);
            throw new IOException(rejection.Text, failure);
        }
    }
}
