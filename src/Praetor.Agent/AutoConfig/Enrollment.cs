using System.Security.Cryptography;
using Microsoft.Extensions.Logging;
using Praetor.Agent.Leaves;
using Praetor.Agent.Tokens;
using Praetor.Configuration;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Storage;
using Praetor.Model.Protos;
using Praetor.ServerCalls;

namespace Praetor.Agent.AutoConfig;

/// <summary>
/// Holds the certificate that a client agent has received through <c>auto_encrypt</c> or <c>auto_config</c>. With
/// <c>auto_config</c>, it also holds a part of the configuration, and saves the response on disk. See
/// docs/internals/auto-config.md.
/// </summary>
public sealed partial class Enrollment
{
    // Consul's delays grow to ten minutes, which keeps a cluster down long after its servers are back. A rejected
    // attempt is cheap.
    private static readonly Backoff Retries = new(TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(30));

    private readonly AgentConfig _config;
    private readonly EnrollmentSeams _seams;
    private readonly ILogger _logger;
    private volatile AutoConfigResponse _response = new();

    /// <param name="config">From the agent's own files and flags.</param>
    /// <param name="seams">The servers, the disk and so on.</param>
    public Enrollment(AgentConfig config, EnrollmentSeams seams)
    {
        (_config, _seams, _logger) = (config, seams, seams.Loggers.CreateLogger<Enrollment>());
        First = new FirstCertificate(config, seams);
    }

    /// <summary>The latest settings from the servers; null without <c>auto_config</c>. Thread-safe.</summary>
    public AutoConfigValues? Values => _config.AutoConfig.Enabled ? _response.Config : null;

    /// <summary>The response in use. It is replaced as a whole, and never modified.</summary>
    internal AutoConfigResponse Response => _response;

    /// <summary>The agent token among the <see cref="Values"/>; empty for none.</summary>
    internal string GivenToken => Values?.ACL?.Tokens?.Agent ?? "";

    internal FirstCertificate First { get; }

    /// <summary>
    /// Loads the saved response, or else calls the servers until a request succeeds. Call it before the agent joins or
    /// listens.
    /// </summary>
    /// <param name="delayed">Called after each attempt that has failed.</param>
    /// <param name="cancellationToken">Ends the attempts.</param>
    /// <exception cref="StorageException">The disk fails.</exception>
    public async Task StartAsync(Action delayed, CancellationToken cancellationToken)
    {
        if (_config.AutoConfig.Enabled && TryUseFile())
        {
            return;
        }

        var token = AgentTokenStore.OwnTokenAtStart(_config.Acl, _seams.Disk);
        for (var failures = 1; !await TryRequestAsync(token, cancellationToken); failures++)
        {
            delayed();
            await Task.Delay(Retries.After(failures, _seams.Jitter), _seams.Time, cancellationToken);
        }
    }

    /// <summary>Renews the certificate, if the servers have issued one, until the agent stops.</summary>
    /// <param name="link">The agent's usual link to a server.</param>
    /// <param name="tokens">Provides the current agent token, and receives the token from a later response.</param>
    /// <param name="failures">Receives the result of each renewal.</param>
    /// <param name="stopping">Stops the renewals.</param>
    public Task RunAsync(
        IServerLink link,
        AgentTokenStore tokens,
        SigningFailures failures,
        CancellationToken stopping
    ) =>
        _response.Certificate is null
            ? Task.Delay(Timeout.InfiniteTimeSpan, _seams.Time, stopping)
            : new CertificateRenewal(this, link, _config.Node.Datacenter, tokens, failures, _seams).RunAsync(stopping);

    /// <summary>Tries each server once without a certificate, and uses the first success. Logs a failure.</summary>
    internal async ValueTask<bool> TryRequestAsync(string token, CancellationToken cancellationToken)
    {
        try
        {
            if ((await First.RequestAsync(token, cancellationToken)).TryGet(out var response, out var error))
            {
                await UseAsync(response);
                return true;
            }

            LogNotEnrolled(_logger, error.Text);
        }
        catch (Exception failure) when (failure is IOException or CryptographicException)
        {
            LogNotEnrolled(_logger, failure.Message);
        }

        return false;
    }

    /// <exception cref="CryptographicException">Its certificate cannot be used. Nothing has changed.</exception>
    internal async ValueTask UseAsync(AutoConfigResponse response)
    {
        Use(response);
        try
        {
            await (
                _config.AutoConfig.Enabled ? AutoConfigFile.WriteAsync(_seams.Disk, response) : ValueTask.CompletedTask
            );
        }
        catch (StorageException broken)
        {
            // The agent works with what it has in memory, and the next renewal writes the file again.
            LogNotKept(_logger, broken.Message);
        }
    }

    private void Use(AutoConfigResponse response)
    {
        if (response.Certificate is { } leaf && leaf.CertPEM != _response.Certificate?.CertPEM)
        {
            var expires = _seams.Certificates.GetDetails(leaf.CertPEM).Terms.NotAfter;
            // With auto_config, this is an ordinary configuration key, which the agent's files may override.
            var verifiesName = !_config.AutoConfig.Enabled && response.Config?.TLS?.VerifyServerHostname == true;
            var roots = string.Join('\n', response.CARoots?.Roots.Select(static it => it.RootCert) ?? []);
            _seams.Use(leaf.CertPEM, leaf.PrivateKeyPEM, verifiesName, roots);
            LogCertificate(_logger, leaf.SerialNumber, expires);
        }

        _response = response;
    }

    /// <summary>
    /// Loads the saved response, even if its certificate has expired. The agent can then run its checks until the
    /// certificate is renewed.
    /// </summary>
    private bool TryUseFile()
    {
        try
        {
            if (AutoConfigFile.Load(_seams.Disk) is { Config: { } kept } response && kept.NodeName == _config.Node.Name)
            {
                Use(response);
                return true;
            }
        }
        catch (CryptographicException)
        {
            // It is treated like a file that cannot be parsed.
        }

        if (_seams.Disk.FileExists(AutoConfigFile.Name))
        {
            LogFileIgnored(_logger, AutoConfigFile.Name);
        }

        return false;
    }

    [LoggerMessage(
        LogLevel.Error,
        "Failed to get this agent's certificate from any server, will retry. If this node was revoked, run "
            + "`praetor join -repair` with a new join token. If it has missed a rotation of the servers' CA, run "
            + "`praetor machine ca` trust and finish: error={Error}"
    )]
    private static partial void LogNotEnrolled(ILogger logger, string error);

    [LoggerMessage(
        LogLevel.Information,
        "This agent uses a certificate issued by the service mesh CA: serial={Serial} expires={Expires:u}"
    )]
    private static partial void LogCertificate(ILogger logger, string serial, DateTimeOffset expires);

    [LoggerMessage(
        LogLevel.Error,
        "Failed to save the auto_config response, so the next start may need the intro token: error={Error}"
    )]
    private static partial void LogNotKept(ILogger logger, string error);

    [LoggerMessage(
        LogLevel.Warning,
        "The saved auto_config response is damaged or belongs to another node name. The agent will request a new response: file={File}"
    )]
    private static partial void LogFileIgnored(ILogger logger, string file);
}
