using System.Text;

namespace Praetor.EndToEnd.Input;

/// <summary>Something that is wrong with a request, whatever its route.</summary>
/// <param name="Name">Names it in failures.</param>
/// <param name="Status">How a route that reads the faulty part returns.</param>
internal sealed record Fault(string Name, int Status)
{
    private const int Megabyte = 1024 * 1024;

    // Far more than any limit of a body: an agent that responds only afterwards reads without end.
    private const int EndlessParts = 64;

    private static readonly byte[] Spaces = Encoding.ASCII.GetBytes(new string(' ', Megabyte));

    /// <summary>Nothing is wrong: what the others are compared with.</summary>
    public static Fault None { get; } = new("no fault", 200);

    /// <summary>A length above every limit, and no byte of the body.</summary>
    public static Fault Terabyte { get; } =
        new("a terabyte announced", 413) { BodyHeader = "Content-Length: 1099511627776\r\n" };

    /// <summary>
    /// Finds out whether a route reads its body: only then does the agent ask for it (RFC 9110, section 10.1.1).
    /// </summary>
    public static Fault Withheld { get; } =
        new("a body that waits to be asked for", 100)
        {
            BodyHeader = "Content-Length: 100\r\nExpect: 100-continue\r\n",
        };

    /// <summary>
    /// The agent waits ten seconds for the rest of this body, so it is not among <see cref="OfBodies"/>.
    /// </summary>
    public static Fault Slow { get; } =
        new("a body that stops arriving", 408) { BodyHeader = "Content-Length: 100\r\n", Body = [(byte[])[.. "{"u8]] };

    /// <summary>The parameters, as sent.</summary>
    public string Parameters { get; private init; } = "";

    /// <summary>The header that says how the body is sent.</summary>
    public string BodyHeader { get; private init; } = "";

    /// <summary>The body, part by part.</summary>
    public IEnumerable<ReadOnlyMemory<byte>> Body { get; private init; } = [];

    /// <summary>Bodies that no route reads as JSON.</summary>
    public static IReadOnlyList<Fault> OfBodies { get; } =
    [
        ForBody("an empty body", ""),
        ForBody("half an object", """{"Name":"""),
        ForBody("text", "not json"),
        ForBody("a number", "7"),
        ForBody(
            "wrong types",
            """{"ID":{},"Name":[],"Node":7,"Service":"x","Check":[],"Key":{},"Coord":[],"OverrideProtocol":{},"ManualVIPs":7}"""
        ),
        ForBody("10,000 arrays in each other", new string('[', 10_000) + new string(']', 10_000)),
        ForBody("10,000 objects in each other", string.Concat(Enumerable.Repeat("{\"a\":", 10_000))),
        new Fault("5 MB", 413)
        {
            BodyHeader = $"Content-Length: {5 * Megabyte}\r\n",
            Body = Enumerable.Repeat<ReadOnlyMemory<byte>>(Spaces, 5),
        },
        Terabyte,
        new Fault("chunks without end", 413)
        {
            BodyHeader = "Transfer-Encoding: chunked\r\n",
            Body = Enumerable.Repeat<ReadOnlyMemory<byte>>(
                (byte[])[.. "100000\r\n"u8, .. Spaces, .. "\r\n"u8],
                EndlessParts
            ),
        },
        new Fault("a chunk of no length", 400)
        {
            BodyHeader = "Transfer-Encoding: chunked\r\n",
            Body = [(byte[])[.. "zz\r\n"u8]],
        },
    ];

    /// <summary>Parameters that some routes read and the others ignore.</summary>
    public static IReadOnlyList<Fault> OfParameters { get; } =
    [
        ForParameter("index=x", 400),
        ForParameter("index=-1", 400),
        ForParameter("index=99999999999999999999", 400),
        ForParameter("wait=x", 400),
        ForParameter("stale&consistent", 400),
        ForParameter("cached&max_stale=x", 400),
        ForParameter("ns=other", 400),
        ForParameter("dc=nowhere", 500),
        ForParameter("filter=%3D%3D", 500),
        ForParameter("filter=Nothing+%3D%3D+1", 500),
        ForParameter("a=%zz", 500),
    ];

    private static Fault ForBody(string name, string body) =>
        new(name, 400) { BodyHeader = $"Content-Length: {body.Length}\r\n", Body = [Encoding.ASCII.GetBytes(body)] };

    private static Fault ForParameter(string parameters, int status) =>
        new(parameters, status) { Parameters = parameters };
}
