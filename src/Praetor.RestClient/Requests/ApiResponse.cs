using System.Globalization;
using System.Net;
using System.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Json;

namespace Praetor.RestClient.Requests;

/// <summary>The agent's response to one HTTP request.</summary>
/// <param name="Status">The HTTP status.</param>
/// <param name="IndexText">The header <c>X-Consul-Index</c>; null where there is none.</param>
/// <param name="Body">The whole body.</param>
public sealed record ApiResponse(HttpStatusCode Status, string? IndexText, byte[] Body)
{
    /// <summary>The index of the last change; 0 for none.</summary>
    public ulong Index =>
        ulong.TryParse(IndexText, NumberStyles.None, CultureInfo.InvariantCulture, out var index) ? index : 0;

    /// <summary>
    /// For a stale read, the time since the server's last contact with the leader. It is zero if the header is missing.
    /// </summary>
    public TimeSpan LastContact { get; init; }

    /// <summary>
    /// Whether the agent reports that ACLs have filtered the results. It never does for a request without a token.
    /// </summary>
    public bool IsFiltered { get; init; }

    /// <summary>Whether the agent's default policy is <c>deny</c>.</summary>
    public bool DeniesByDefault { get; init; }

    /// <summary>The header <c>X-Praetor-Warning</c>; null where there is none.</summary>
    public string? Warning { get; init; }

    /// <summary>The header <c>X-Praetor-Grpc-Ports</c>; null where there is none.</summary>
    public string? GrpcPorts { get; init; }

    /// <summary>The body as text.</summary>
    public string Text => Encoding.UTF8.GetString(Body);

    /// <summary>Returns this response if its status is 200.</summary>
    /// <exception cref="ApiException">It has another status.</exception>
    public ApiResponse RequireOk() => Status == HttpStatusCode.OK ? this : throw ApiException.Unexpected(Status, Text);

    /// <summary>Whether a conditional change was made.</summary>
    public bool SaysTrue() => RequireOk().Text.Contains("true", StringComparison.Ordinal);

    /// <summary>Decodes the body as a record.</summary>
    public ReadResult<T> Record<T>()
        where T : IJsonRecord<T> => Read(body => GoJson.Decode<T>(body));

    /// <summary>Decodes the body as a list of records.</summary>
    public ReadResult<IReadOnlyList<T>> List<T>()
        where T : IJsonRecord<T> => Read(body => GoJson.DecodeList<T>(body, "[]object") ?? []);

    /// <summary>Decodes the body with the given reader.</summary>
    /// <exception cref="ApiException">The status is not 200, or the body cannot be decoded.</exception>
    public ReadResult<T> Read<T>(BodyReader<T> read)
    {
        try
        {
            return new ReadResult<T>(read(RequireOk().Body), Index) { IsFiltered = IsFiltered };
        }
        catch (JsonFormatException unreadable)
        {
            throw new ApiException(unreadable.Message, unreadable);
        }
    }
}

/// <summary>Decodes a response body.</summary>
public delegate T BodyReader<out T>(ReadOnlySpan<byte> body);
