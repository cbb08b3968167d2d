using System.Globalization;
using System.Net.Sockets;
using System.Text;
using Praetor.Foundation.Logging;
using Praetor.Platform.Logging;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Platform.Tests.Logging;

public sealed class SyslogTests : IDisposable
{
    private readonly string _path = Path.Combine(Path.GetTempPath(), $"praetor-{Path.GetRandomFileName()}");
    private readonly ManualClock _clock = new();

    public void Dispose() => File.Delete(_path);

    [Fact]
    public void First_message_after_a_restart_of_the_daemon_is_delivered()
    {
        using var syslog = new Syslog(3, _clock, _path);
        using (var old = Daemon())
        {
            syslog.Send(SyslogSeverity.Error, "first");
            // A process that another test has just forked could keep a closed socket alive.
            old.Connect(new UnixDomainSocketEndPoint(_path));
            old.Shutdown(SocketShutdown.Receive);
        }

        File.Delete(_path);
        using var next = Daemon();
        syslog.Send(SyslogSeverity.Error, "second");

        Assert.EndsWith("second", Receive(next), StringComparison.Ordinal);
    }

    [Fact]
    public void Daemon_with_a_stream_socket_gets_lines()
    {
        using var daemon = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        daemon.Bind(new UnixDomainSocketEndPoint(_path));
        daemon.Listen();
        using var syslog = new Syslog(3, _clock, _path);
        syslog.Send(SyslogSeverity.Error, "first");

        using var connection = daemon.Accept();
        Assert.EndsWith("first\n", Receive(connection), StringComparison.Ordinal);
    }

    [Fact]
    public void A_message_has_facility_severity_time_and_process()
    {
        using var daemon = Daemon();
        using var syslog = new Syslog(SyslogFacility.ParseNumber("local0")!.Value, _clock, _path);
        syslog.Send(SyslogSeverity.Notice, "[INFO]  agent: ready\n");

        var time = _clock.GetLocalNow();
        var stamp = time.ToString("MMM ", CultureInfo.InvariantCulture) + $"{time.Day, 2}{time: HH:mm:ss}";
        Assert.Equal($"<133>{stamp} consul[{Environment.ProcessId}]: [INFO]  agent: ready", Receive(daemon));
    }

    [Fact]
    public void A_daemon_that_was_restarted_gets_the_next_message()
    {
        using var syslog = new Syslog(3, _clock, _path);
        Assert.Throws<SocketException>(() => syslog.Send(SyslogSeverity.Error, "no daemon listens"));
        using (Daemon())
        {
            syslog.Send(SyslogSeverity.Error, "first");
        }

        Assert.Throws<SocketException>(() => syslog.Send(SyslogSeverity.Error, "no daemon listens"));
        File.Delete(_path);
        using var next = Daemon();
        syslog.Send(SyslogSeverity.Error, "second");

        Assert.EndsWith("second", Receive(next), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("LOCAL0", 16)]
    [InlineData("local7", 23)]
    [InlineData("Daemon", 3)]
    [InlineData("LOCAL8", null)]
    [InlineData("", null)]
    public void Facilities_have_the_numbers_of_the_standard(string name, int? number) =>
        Assert.Equal(number, SyslogFacility.ParseNumber(name));

    private Socket Daemon()
    {
        var socket = new Socket(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified);
        socket.Bind(new UnixDomainSocketEndPoint(_path));
        return socket;
    }

    private static string Receive(Socket daemon)
    {
        var buffer = new byte[1024];
        return Encoding.UTF8.GetString(buffer, 0, daemon.Receive(buffer));
    }
}
