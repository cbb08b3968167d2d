using System.Text;
using Google.Protobuf;
using Praetor.Foundation.Storage;
using Praetor.Model.Protos;

namespace Praetor.Agent.AutoConfig;

/// <summary>
/// Stores the servers' response and the agent's private key in Consul's file <c>auto-config.json</c>.
/// </summary>
internal static class AutoConfigFile
{
    public const string Name = "auto-config.json";

    // Each CA certificate takes a few kilobytes. A server may trust all public CAs, which take 200 KiB.
    private const int LengthMax = 4 * 1024 * 1024;

    /// <summary>Null if there is no file, or it is damaged.</summary>
    /// <exception cref="StorageException">The disk fails.</exception>
    public static AutoConfigResponse? Load(IDisk disk)
    {
        if (ReplacedFile.ReadText(disk, Name, LengthMax) is not { } json)
        {
            return null;
        }

        try
        {
            return new JsonParser(JsonParser.Settings.Default.WithIgnoreUnknownFields(true)).Parse<AutoConfigResponse>(
                json
            );
        }
        catch (Exception damaged) when (damaged is InvalidJsonException or InvalidProtocolBufferException)
        {
            // The message is dropped because it can quote a secret.
            return null;
        }
    }

    /// <summary>Replaces the file as a whole; durable when this completes.</summary>
    /// <exception cref="StorageException">The disk fails.</exception>
    public static ValueTask WriteAsync(IDisk disk, AutoConfigResponse response)
    {
        var json = new JsonFormatter(JsonFormatter.Settings.Default.WithIndentation()).Format(response);
        return ReplacedFile.WriteAsync(disk, Name, Encoding.UTF8.GetBytes(json));
    }
}
