using Microsoft.Extensions.Logging;
using Praetor.Certificates.Trust;
using Praetor.Foundation.Network;

namespace Praetor.Platform.Tls;

/// <summary>
/// Owns the agent's certificates. Each handshake reads the current ones, so a reload affects new connections and leaves
/// open connections alone. Unusable files do not replace the current certificates. It logs certificates that have
/// expired or will expire soon.
/// </summary>
public sealed partial class AgentCertificates(
    TlsProfiles profiles,
    TimeProvider time,
    ILogger<AgentCertificates> logger
)
{
    // Reading the few files takes microseconds. A watch by inotify would miss directories that are replaced through a
    // symbolic link.
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    // Only a reload of the configuration can name files, and it loads them itself.
    private static readonly TimeSpan IntervalWithoutFiles = TimeSpan.FromSeconds(30);

    // As in Consul.
    private static readonly TimeSpan WarningInterval = TimeSpan.FromHours(1);

    private TlsProfiles _current = profiles;

    // Used only by CheckFiles: the fingerprints of the files from the last round, and of the last unusable files.
    private string _seen = profiles.Fingerprint;
    private string _rejected = "";

    // Only for Report: the files that it has reported on, and when it has last logged each state of a certificate.
    private string _reported = "";
    private readonly Dictionary<(ChainExpiry, CertificateAge), DateTimeOffset> _warned = [];

    /// <summary>The certificates in use. Thread-safe.</summary>
    public TlsProfiles Current => Volatile.Read(ref _current);

    /// <summary>Reads the files of a new configuration, for <see cref="Use"/>. Thread-safe.</summary>
    /// <exception cref="TlsFileException">
    /// The files are unusable, or an expired or not yet valid certificate would replace a valid one.
    /// </exception>
    public TlsProfiles Load(TlsSettings settings) => Load(settings, TlsFiles.Read(settings));

    /// <summary>Replaces the certificates in use. Thread-safe.</summary>
    public void Use(TlsProfiles next) => Volatile.Write(ref _current, next);

    /// <summary>
    /// Loads the files again when they have changed, and warns of certificates that expire, until stopping.
    /// </summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        while (true)
        {
            Report();
            await Task.Delay(Current.Fingerprint.Length == 0 ? IntervalWithoutFiles : Interval, time, stopping);
            CheckFiles();
        }
    }

    /// <summary>
    /// One round of <see cref="RunAsync"/>. A certificate and its key are replaced one after the other, so changed
    /// files are loaded when they are the same in two rounds. Rejected files are tried in every round, since a
    /// certificate may become valid later.
    /// </summary>
    internal void CheckFiles()
    {
        var current = Current;
        if (current.Fingerprint.Length == 0)
        {
            // No files are configured.
            return;
        }

        var files = TlsFiles.Read(current.Settings);
        var isSettled = files.Fingerprint == _seen;
        _seen = files.Fingerprint;
        if (isSettled && files.Fingerprint != current.Fingerprint)
        {
            _rejected = TryReplace(current, files) ? "" : files.Fingerprint;
        }
    }

    /// <summary>
    /// Logs each problem with the current certificates when it appears. Validity problems are logged again every hour.
    /// </summary>
    internal void Report()
    {
        var (current, now) = (Current, time.GetUtcNow());
        if (current.Fingerprint != _reported)
        {
            _reported = current.Fingerprint;
            _warned.Clear();
            foreach (var damaged in current.Rpc.Skipped.Union(current.Https.Skipped).Union(current.Grpc.Skipped))
            {
                LogCASkipped(logger, damaged);
            }

            foreach (
                var (file, subject) in current.Rpc.Omitted.Union(current.Https.Omitted).Union(current.Grpc.Omitted)
            )
            {
                LogChainCertificateOmitted(logger, file, subject);
            }
        }

        Report(current.Rpc, now);
        Report(current.Https, now);
        Report(current.Grpc, now);
    }

    private void Report(TlsProfile profile, DateTimeOffset now)
    {
        if (profile.Expiry is not { } expiry)
        {
            return;
        }

        var age = expiry.AgeAt(now);
        var isRepeated = _warned.TryGetValue((expiry, age), out var last) && (now - last).Duration() < WarningInterval;
        if (age == CertificateAge.Valid || isRepeated)
        {
            return;
        }

        _warned[(expiry, age)] = now;
        if (age == CertificateAge.NearExpiry)
        {
            LogExpiresSoon(logger, expiry.Subject, expiry.Period);
        }
        else
        {
            LogNotValid(logger, expiry.Subject, expiry.Period);
        }
    }

    private bool TryReplace(TlsProfiles current, TlsFiles files)
    {
        try
        {
            var next = Load(current.Settings, files);
            // If the configuration was reloaded in the meantime, its certificates are newer.
            Interlocked.CompareExchange(ref _current, next, current);
            LogReloaded(logger);
            return true;
        }
        catch (TlsFileException unusable)
        {
            if (files.Fingerprint != _rejected)
            {
                LogNotReloaded(logger, unusable.Message);
            }

            return false;
        }
    }

    private TlsProfiles Load(TlsSettings settings, TlsFiles files)
    {
        var (current, next) = (Current, TlsProfiles.Load(settings, files, Current.Mesh));
        RejectIfWorse(current.Rpc.Expiry, next.Rpc.Expiry);
        RejectIfWorse(current.Https.Expiry, next.Https.Expiry);
        RejectIfWorse(current.Grpc.Expiry, next.Grpc.Expiry);
        return next;
    }

    private void RejectIfWorse(ChainExpiry? current, ChainExpiry? next)
    {
        var now = time.GetUtcNow();
        if (next?.AgeAt(now) is CertificateAge.NotValid && current?.AgeAt(now) is not CertificateAge.NotValid)
        {
            throw new TlsFileException(
                $"the new certificate has expired or is not yet valid: subject={next.Subject} valid={next.Period}"
            );
        }
    }

    [LoggerMessage(LogLevel.Information, "TLS certificates were reloaded because their files changed")]
    private static partial void LogReloaded(ILogger logger);

    [LoggerMessage(
        LogLevel.Error,
        "The TLS certificate files changed and cannot be used. "
            + "The old certificates stay in use until you correct the files: error={Error}"
    )]
    private static partial void LogNotReloaded(ILogger logger, string error);

    [LoggerMessage(
        LogLevel.Warning,
        "A TLS certificate of this agent or of its CA will expire soon. Replace the certificate file: subject={Subject} valid={Valid}"
    )]
    private static partial void LogExpiresSoon(ILogger logger, string subject, string valid);

    [LoggerMessage(
        LogLevel.Error,
        "A TLS certificate of this agent or of its CA has expired or is not yet valid, so new connections fail. "
            + "Replace the certificate file, or correct the clock: subject={Subject} valid={Valid}"
    )]
    private static partial void LogNotValid(ILogger logger, string subject, string valid);

    [LoggerMessage(
        LogLevel.Warning,
        "Skipped a damaged certificate in the CA file. Remove or replace that certificate: error={Error}"
    )]
    private static partial void LogCASkipped(ILogger logger, string error);

    [LoggerMessage(
        LogLevel.Warning,
        "Omitted a certificate from the TLS chain, because OpenSSL rejects its key or signature as too weak. "
            + "Remove that certificate from the file: file={File} subject={Subject}"
    )]
    private static partial void LogChainCertificateOmitted(ILogger logger, string file, string subject);
}
