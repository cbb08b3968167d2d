using System.Net.Sockets;
using Praetor.Platform.Files;
using Xunit;

namespace Praetor.Platform.Tests.Files;

public sealed class SocketFileTests : IDisposable
{
    private readonly string _path = Path.Combine(Path.GetTempPath(), $"praetor-{Path.GetRandomFileName()}");
    private readonly Socket _socket = new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);

    public SocketFileTests() => _socket.Bind(new UnixDomainSocketEndPoint(_path));

    public void Dispose()
    {
        _socket.Dispose();
        File.Delete(_path);
    }

    [Theory]
    [InlineData("0600", UnixFileMode.UserRead | UnixFileMode.UserWrite)]
    [InlineData("20", UnixFileMode.GroupWrite)]
    [System.Runtime.Versioning.UnsupportedOSPlatform("windows")]
    public void The_mode_is_octal(string mode, UnixFileMode expected)
    {
        SocketFile.SetAccess(_path, "", "", mode);

        Assert.Equal(expected, File.GetUnixFileMode(_path));
    }

    [Theory]
    [InlineData("no-such-name", "", "", "unknown user no-such-name: not found in /etc/passwd")]
    [InlineData("", "no-such-name", "", "unknown group no-such-name: not found in /etc/group")]
    [InlineData("", "", "0898", "invalid mode 0898: it must be octal, such as 0770")]
    [InlineData("", "", "77777777777", "invalid mode 77777777777: it must be octal, such as 0770")]
    public void Unknown_user_group_or_mode_is_rejected(string user, string group, string mode, string error)
    {
        var rejected = Assert.Throws<IOException>(() => SocketFile.SetAccess(_path, user, group, mode));

        Assert.Equal(error, rejected.Message);
    }
}
