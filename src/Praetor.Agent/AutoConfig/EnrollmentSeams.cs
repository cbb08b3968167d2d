using Microsoft.Extensions.Logging;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Signing;
using Praetor.Foundation.Storage;
using Praetor.ServerCalls;

namespace Praetor.Agent.AutoConfig;

/// <summary>Sets the certificate that the agent presents in future TLS handshakes.</summary>
/// <param name="certificatePem">The leaf certificate and its intermediates.</param>
/// <param name="keyPem">Its private key.</param>
/// <param name="verifiesServerName">Whether the servers ask the agent to verify their names.</param>
/// <param name="rootsPem">The root certificates of the mesh.</param>
/// <exception cref="System.Security.Cryptography.CryptographicException">
/// The certificate or key is unusable.
/// </exception>
public delegate void UseCertificate(string certificatePem, string keyPem, bool verifiesServerName, string rootsPem);

/// <summary>The dependencies that a client agent needs to get its certificate from the servers.</summary>
public sealed record EnrollmentSeams
{
    /// <summary>
    /// A link to each server that can be called without a certificate now. Throws <see cref="IOException"/> if there is
    /// none.
    /// </summary>
    public required Func<CancellationToken, Task<IReadOnlyList<IServerLink>>> Servers { get; init; }

    /// <summary>Reads the current JWT for <c>auto_config</c>. Throws <see cref="IOException"/> if that fails.</summary>
    public required Func<string> IntroToken { get; init; }

    public required UseCertificate Use { get; init; }

    /// <summary>The agent's data directory.</summary>
    public required IDisk Disk { get; init; }

    public required ICertificateIssuer Certificates { get; init; }

    public required TimeProvider Time { get; init; }

    public required Jitter Jitter { get; init; }

    public required ILoggerFactory Loggers { get; init; }
}
