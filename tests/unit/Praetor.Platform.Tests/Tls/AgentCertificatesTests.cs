using Microsoft.Extensions.Logging;
using Praetor.Foundation.Network;
using Praetor.Platform.Tls;
using Praetor.TestKit.Clocks;
using Praetor.TestKit.Logging;
using Praetor.TestKit.Network;
using Xunit;

namespace Praetor.Platform.Tests.Tls;

/// <summary>What happens when certificate files change while the agent runs.</summary>
public sealed class AgentCertificatesTests : IDisposable
{
    private readonly TestCA _root = TestCA.Root();
    private readonly TlsDirectory _files = new();
    private readonly LogRecorder _log = new();
    private readonly ManualClock _clock = new();
    private readonly AgentCertificates _certificates;

    public AgentCertificatesTests()
    {
        _clock.Advance(DateTimeOffset.UtcNow - _clock.GetUtcNow());
        _files.With(_root.Issue("a")).Trusting(_root.Pem);
        var settings = new TlsSettings { Rpc = _files.Settings, Https = _files.Settings };
        _certificates = new AgentCertificates(
            TlsProfiles.Load(settings),
            _clock,
            _log.CreateLogger<AgentCertificates>()
        );
    }

    [Fact]
    public void Changed_files_are_loaded_once_they_are_stable_for_two_polls()
    {
        var before = _certificates.Current;
        _certificates.CheckFiles();
        Assert.Same(before, _certificates.Current);

        _files.With(_root.Issue("b"));
        _certificates.CheckFiles();
        Assert.Same(before, _certificates.Current);
        _certificates.CheckFiles();
        Assert.NotSame(before, _certificates.Current);
        Assert.Equal(LogLevel.Information, Assert.Single(_log.Lines).Level);
    }

    [Fact]
    public void Files_that_cannot_be_used_are_reported_once_and_change_nothing()
    {
        var before = _certificates.Current;
        // The key of another certificate.
        File.WriteAllText(_files.GetPath("key.pem"), _root.Issue("b").Key);
        for (var round = 0; round < 5; round++)
        {
            _certificates.CheckFiles();
        }

        Assert.Same(before, _certificates.Current);
        Assert.Equal(LogLevel.Error, Assert.Single(_log.Lines).Level);
    }

    [Fact]
    public void Expired_certificate_does_not_replace_a_valid_one()
    {
        var before = _certificates.Current;
        _files.With(ValidFor(daysBefore: 9, daysAfter: -1).Issue("b"));

        Rounds();

        Assert.Same(before, _certificates.Current);
        Assert.Contains("has expired", Assert.Single(_log.Lines).Text, StringComparison.Ordinal);
        Assert.Throws<TlsFileException>(() => _certificates.Load(before.Settings));
    }

    [Fact]
    public void Certificate_is_loaded_once_it_becomes_valid()
    {
        var before = _certificates.Current;
        _files.With(ValidFor(daysBefore: -1, daysAfter: 300).Issue("b"));

        Rounds();
        Assert.Same(before, _certificates.Current);
        _clock.Advance(TimeSpan.FromDays(2));
        Rounds();
        Assert.NotSame(before, _certificates.Current);
    }

    [Fact]
    public void Log_warns_hourly_before_a_certificate_expires_and_at_once_after_it()
    {
        _files.With(ValidFor(daysBefore: 336, daysAfter: 29).Issue("b"));
        Rounds();
        Assert.Equal([LogLevel.Information], Levels());

        foreach (var minutes in new[] { 2 * 24 * 60, 59, 2, 30 * 24 * 60, 1 })
        {
            _clock.Advance(TimeSpan.FromMinutes(minutes));
            Rounds();
        }

        Assert.Equal([LogLevel.Information, LogLevel.Warning, LogLevel.Warning, LogLevel.Error], Levels());
    }

    [Fact]
    public void Log_warns_of_an_intermediate_certificate_that_expires_first()
    {
        using var intermediate = ValidFor(daysBefore: 300, daysAfter: 5).Intermediate();
        var (certificate, key) = intermediate.Issue("b");
        _files.With(($"{certificate}\n{intermediate.Pem}", key));

        Rounds();

        Assert.Contains(
            "expire soon. Replace the certificate file: subject=CN=intermediate",
            _log.Lines[^1].Text,
            StringComparison.Ordinal
        );
    }

    public void Dispose()
    {
        _root.Dispose();
        _files.Dispose();
        _log.Dispose();
    }

    private TestCA ValidFor(int daysBefore, int daysAfter)
    {
        _root.Validity = (_clock.GetUtcNow().AddDays(-daysBefore), _clock.GetUtcNow().AddDays(daysAfter));
        return _root;
    }

    private void Rounds()
    {
        for (var round = 0; round < 3; round++)
        {
            _certificates.CheckFiles();
            _certificates.Report();
        }
    }

    private LogLevel[] Levels() => [.. _log.Lines.Select(static line => line.Level)];
}
