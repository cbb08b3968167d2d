using System.Net.Sockets;
using Praetor.Platform.Files;
using Xunit;

namespace Praetor.Platform.Tests.Files;

public sealed class ServedDirectoryTests : IDisposable
{
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("praetor-ui-");

    public void Dispose() => _directory.Delete(recursive: true);

    // A socket stands for a named pipe: opening it fails, where opening a pipe would block the test.
    [Fact]
    public async Task A_special_file_is_empty_and_is_not_opened()
    {
        using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        socket.Bind(new UnixDomainSocketEndPoint(Path.Combine(_directory.FullName, "s")));

        var content = await new ServedDirectory(_directory.FullName).ReadAsync(
            "s",
            TestContext.Current.CancellationToken
        );

        Assert.Equal(0, content?.Length);
    }
}
