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
/// Asks one server to admit this machine. The token's secret is sent only to a server of the authorities that the token
/// pins.
/// </summary>
internal sealed class PinnedServer(JoinToken token, IPEndPoint address)
{
    // Why this side has rejected the server in a TLS handshake. The link reports that as an unreachable server, which
    // the caller would retry.
    private RpcError? _rejection;

    /// <inheritdoc cref="MachineRequest.Nonce"/>
    public string Nonce { get; init; } = "";

    public async Task<RpcResult<(Admission Admission, string CACertificates)>> JoinAsync(
        string node,
        CancellationToken cancellationToken
    )
    {
        // Anyone may answer this call, so the request is empty.
        var offer = await LinkWith(trust: null).CallAsync(MachineMethods.CACertificates, new(), cancellationToken);
        if (!offer.TryGet(out var offered, out var error))
        {
            return error;
        }

        if (JoinToken.PinOf(offered.Pem) != token.Pin || CertificateTrust.FromPem(offered.Pem) is not { } trust)
        {
            return RpcError.Invalid("the server's CA certificate does not match the CA in the join token");
        }

        var request = new MachineRequest
        {
            Token = token.Secret,
            Node = node,
            Nonce = Nonce,
            IsServer = token.IsForServers,
        };
        var response = await LinkWith(trust).CallAsync(MachineMethods.Join, request, cancellationToken);
        return response.TryGet(out var admission, out error)
            ? RpcResult.Of((admission, offered.Pem))
            : _rejection ?? error;
    }

    private FirstCallLink LinkWith(CertificateTrust? trust)
    {
        var options = new TlsClient { Trust = trust }.Options(NodeMachine.NameForJoins(token.Datacenter));
        var tls = new PortTls
        {
            IsRequiredOutgoing = true,
            Connect = (connection, _, ended) => ConnectAsync(connection, options, ended),
        };
        return new(
            new ServerDialer(() => tls, TimeProvider.System),
            new ServerAddress("", token.Datacenter, address.ToString(), UsesTls: true),
            TimeProvider.System
        );
    }

    private async ValueTask<SslStream> ConnectAsync(
        Stream connection,
        SslClientAuthenticationOptions options,
        CancellationToken cancellationToken
    )
    {
        var tls = new SslStream(connection);
        try
        {
            await tls.AuthenticateAsClientAsync(options, cancellationToken);
            return tls;
        }
        catch (AuthenticationException refused)
        {
            await tls.DisposeAsync();
            _rejection = RpcError.Invalid($"TLS handshake failed: {refused.Message}");
            throw new IOException(_rejection.Text, refused);
        }
    }
}
