using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.RegularExpressions;

namespace Praetor.EndToEnd.Input;

/// <summary>The status of a response, and the text that was sent with it in one piece.</summary>
internal readonly record struct RawResponse(int Status, string Text);

/// <summary>
/// One request, byte for byte on a connection of its own: an HTTP client would not send most of what is sent
/// here, and reads no response before it has sent its whole body.
/// </summary>
/// <param name="Method">The method.</param>
/// <param name="Target">Path and parameters, as sent.</param>
/// <param name="Fault">What is wrong with it.</param>
internal sealed partial record RawRequest(string Method, string Target, Fault Fault)
{
    // A response that takes longer is a hang. A loaded host needs seconds for a few of thousands of requests.
    private static readonly TimeSpan ResponseTimeout = TimeSpan.FromSeconds(30);

    /// <summary>Sends it and reads the response, while the body is still being sent.</summary>
    /// <exception cref="IOException">The connection was closed without a response.</exception>
    /// <exception cref="OperationCanceledException">No response came.</exception>
    public async Task<RawResponse> SendAsync(IPEndPoint agent)
    {
        using var client = new TcpClient();
        await client.ConnectAsync(agent);
        await using var stream = client.GetStream();
        using var responded = new CancellationTokenSource(ResponseTimeout);
        var sending = SendRequestAsync(stream, responded.Token);
        try
        {
            return await ReadAsync(stream, responded.Token);
        }
        finally
        {
            await responded.CancelAsync();
            await sending;
        }
    }

    public override string ToString() => $"{Method} {Target} with {Fault.Name}";

    private async Task SendRequestAsync(NetworkStream stream, CancellationToken cancellationToken)
    {
        try
        {
            var target = Fault.Parameters.Length > 0 ? $"{Target}?{Fault.Parameters}" : Target;
            var head = $"{Method} {target} HTTP/1.1\r\nHost: localhost\r\n{Fault.BodyHeader}\r\n";
            await stream.WriteAsync(Encoding.ASCII.GetBytes(head), cancellationToken);
            foreach (var part in Fault.Body)
            {
                await stream.WriteAsync(part, cancellationToken);
            }
        }
        catch (Exception closed) when (closed is IOException or OperationCanceledException)
        {
            // The agent need not read the whole body before it responds; whether it responded is seen where the
            // response is read.
        }
    }

    private static async Task<RawResponse> ReadAsync(NetworkStream stream, CancellationToken cancellationToken)
    {
        var read = new byte[64 * 1024];
        var length = 0;
        while (true)
        {
            var text = Encoding.Latin1.GetString(read, 0, length);
            var end = text.IndexOf("\r\n\r\n", StringComparison.Ordinal);
            var declared = ContentLength().Match(text);
            var rest = declared.Success ? int.Parse(declared.Groups[1].Value, CultureInfo.InvariantCulture) : 0;
            if (end >= 0 && (length >= end + 4 + rest || length == read.Length))
            {
                return new RawResponse(int.Parse(text.AsSpan(9, 3), CultureInfo.InvariantCulture), text[(end + 4)..]);
            }

            var more = await stream.ReadAsync(read.AsMemory(length), cancellationToken);
            length += more > 0 ? more : throw new IOException($"closed without a response, after {length} bytes");
        }
    }

    [GeneratedRegex(@"\r\ncontent-length: (\d+)\r\n", RegexOptions.IgnoreCase)]
    private static partial Regex ContentLength();
}
