using Microsoft.Extensions.Logging;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Signing;
using Praetor.Foundation.Storage;
using Praetor.Links;

namespace Praetor.Agent.AutoConfig;

/// <summary>Has the agent show a certificate in its handshakes from now on.</summary>
/// <param name="certificatePem">The leaf and its intermediates.</param>
/// <param name="keyPem">Its private key.</param>
/// <param name="verifiesServerName">Whether the servers ask the agent to verify their names.</param>
/// <exception cref="System.Security.Cryptography.CryptographicException">It cannot be used.</exception>
public delegate void UseCertificate(string certificatePem, string keyPem, bool verifiesServerName);

/// <summary>What a client agent needs of the world to get its certificate from the servers.</summary>
public sealed record EnrollmentSeams
{
    /// <summary>
    /// A link to each server that can be called without a certificate now. Throws <see cref="IOException"/> if there is
    /// none.
    /// </summary>
    public required Func<CancellationToken, Task<IReadOnlyList<IServerLink>>> Servers { get; init; }

    /// <summary>
    /// The JWT of <c>auto_config</c> as it is now. Throws <see cref="IOException"/> if it cannot be read.
    /// </summary>
    public required Func<string> IntroToken { get; init; }

    public required UseCertificate Use { get; init; }

    /// <summary>The agent's data directory.</summary>
    public required IDisk Disk { get; init; }

    public required ICertificateIssuer Certificates { get; init; }

    public required TimeProvider Time { get; init; }

    public required Jitter Jitter { get; init; }

    public required ILoggerFactory Loggers { get; init; }
}
