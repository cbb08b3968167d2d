using System.Text;
using Google.Protobuf;
using Praetor.Foundation.Wire;
using Praetor.Model.Peerings;
using Praetor.Model.Protos;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Model.Tests.Peerings;

public sealed class PeeringRecordsTests
{
    // From Consul 1.16.4: a token with an external address and a locality.
    private const string Token =
        "eyJDQSI6WyItLS0tLUJFR0lOIENFUlRJRklDQVRFLS0tLS1cbk1JSUNFRENDQWJXZ0F3SUJBZ0lCRERBS0JnZ3Foa2pPUFFRREFqQXhNUzh3TFFZRFZRUURFeVp3Y21rdGFUSnFcbmQyY3pORGN1WTI5dWMzVnNMbU5oTG1NMFl6Um1Zek14TG1OdmJuTjFiREFlRncweU5qRXlNVGN3TnpVMU16bGFcbkZ3MHpOakV5TVRRd056VTFNemxhTURFeEx6QXRCZ05WQkFNVEpuQnlhUzFwTW1wM1p6TTBOeTVqYjI1emRXd3VcblkyRXVZelJqTkdaak16RXVZMjl1YzNWc01Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRW1mU2Vc"
        + "blNCcWFXVUo4OHNKMGJJTlR1WkJYZ0NQZzV4Qm55bkdpdWNncWJSYmxtRi80cmlZdktZTW9wK1ZCM1FaSVQ4QzBcblk5cU0wU1BtWXJtSWdyM2FtYU9CdlRDQnVqQU9CZ05WSFE4QkFmOEVCQU1DQVlZd0R3WURWUjBUQVFIL0JBVXdcbkF3RUIvekFwQmdOVkhRNEVJZ1FnK2h6SVZodmc0UVN1UHRwR1RkSWhWMmxFT1FqUXFJN0YxaXU2aExvWE51SXdcbkt3WURWUjBqQkNRd0lvQWcraHpJVmh2ZzRRU3VQdHBHVGRJaFYybEVPUWpRcUk3RjFpdTZoTG9YTnVJd1B3WURcblZSMFJCRGd3Tm9ZMGMzQnBabVpsT2k4dll6UmpOR1pqTXpF"
        + "dE1XTTBOaTB3TkRKaExXRTBaalV0WVRObE1qRTFcblpqYzFZbVF5TG1OdmJuTjFiREFLQmdncWhrak9QUVFEQWdOSkFEQkdBaUVBbk5aWEtjNSt1czNlZzBWZWVEZ3dcbjNsRDU0b3FpekYwWnhPcURoMVJTYUFrQ0lRRFE5NDVXNk5DcWhFNjRrSEd5STQvTW9Bakt4UmFlTFRHdVpWM1RcbjdjUURndz09XG4tLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tXG4iXSwiTWFudWFsU2VydmVyQWRkcmVzc2VzIjpbIjEyNy4wLjAuMjI6ODUwMyJdLCJTZXJ2ZXJBZGRyZXNzZXMiOlsiMTI3LjAuMC4yOjg1MDMiXSwiU2VydmVyTmFtZSI6InNl"
        + "cnZlci5kYzEucGVlcmluZy5jNGM0ZmMzMS0xYzQ2LTA0MmEtYTRmNS1hM2UyMTVmNzViZDIuY29uc3VsIiwiUGVlcklEIjoiMDFjNWU3OWMtYzNjNC02OTBjLTk2NDMtYjAyNGQzZWQzM2M4IiwiRXN0YWJsaXNobWVudFNlY3JldCI6Ijk1NzJmNzIwLTUxYTgtZDk3NC1kNWUxLWVhOTNkYjQ0ZWVjMiIsIlJlbW90ZSI6eyJQYXJ0aXRpb24iOiIiLCJEYXRhY2VudGVyIjoiZGMxIiwiTG9jYWxpdHkiOnsiUmVnaW9uIjoiZXUtMSIsIlpvbmUiOiJhIn19fQ==";

    // Its responses to PeeringRead, in base64: at a dialer with a stream, and right after the deletion.
    private const string Active =
        "CiQwNDQ2OTZmYS1hYjhjLTU5NWYtNzRmOC1kZjlkOWFmYWM5MTUSAWEqDQoDZW52EgZiLXNpZGUwAzokMDFjNWU3OWMtYzNjNC02OTBjLTk2NDMtYjAyNGQzZWQzM2M4QooGLS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUNFRENDQWJXZ0F3SUJBZ0lCRERBS0JnZ3Foa2pPUFFRREFqQXhNUzh3TFFZRFZRUURFeVp3Y21rdGFUSnEKZDJjek5EY3VZMjl1YzNWc0xtTmhMbU0wWXpSbVl6TXhMbU52Ym5OMWJEQWVGdzB5TmpFeU1UY3dOelUxTXpsYQpGdzB6TmpFeU1UUXdOelUxTXpsYU1ERXhMekF0QmdOVkJBTVRKbkJ5YVMx"
        + "cE1tcDNaek0wTnk1amIyNXpkV3d1ClkyRXVZelJqTkdaak16RXVZMjl1YzNWc01Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRW1mU2UKU0JxYVdVSjg4c0owYklOVHVaQlhnQ1BnNXhCbnluR2l1Y2dxYlJibG1GLzRyaVl2S1lNb3ArVkIzUVpJVDhDMApZOXFNMFNQbVlybUlncjNhbWFPQnZUQ0J1akFPQmdOVkhROEJBZjhFQkFNQ0FZWXdEd1lEVlIwVEFRSC9CQVV3CkF3RUIvekFwQmdOVkhRNEVJZ1FnK2h6SVZodmc0UVN1UHRwR1RkSWhWMmxFT1FqUXFJN0YxaXU2aExvWE51SXcKS3dZRFZSMGpCQ1F3SW9BZyto"
        + "eklWaHZnNFFTdVB0cEdUZEloVjJsRU9RalFxSTdGMWl1NmhMb1hOdUl3UHdZRApWUjBSQkRnd05vWTBjM0JwWm1abE9pOHZZelJqTkdaak16RXRNV00wTmkwd05ESmhMV0UwWmpVdFlUTmxNakUxClpqYzFZbVF5TG1OdmJuTjFiREFLQmdncWhrak9QUVFEQWdOSkFEQkdBaUVBbk5aWEtjNSt1czNlZzBWZWVEZ3cKM2xENTRvcWl6RjBaeE9xRGgxUlNhQWtDSVFEUTk0NVc2TkNxaEU2NGtIR3lJNC9Nb0FqS3hSYWVMVEd1WlYzVAo3Y1FEZ3c9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCko+c2VydmVyLmRjMS5wZWVyaW5nLmM0"
        + "YzRmYzMxLTFjNDYtMDQyYS1hNGY1LWEzZTIxNWY3NWJkMi5jb25zdWxSDjEyNy4wLjAuMjo4NTAzWBdgGmoqCgJkYgoDd2ViEgNhcGkiDAiGq47ZBhCHjqGcAioMCIKrjtkGEO6eksoCigEQEgNkYzEaCQoEZXUtMRIBYZIBDzEyNy4wLjAuMjI6ODUwMw==";

    private const string Deleting =
        "CiQwNDQ2OTZmYS1hYjhjLTU5NWYtNzRmOC1kZjlkOWFmYWM5MTUSAWEiDAi8q47ZBhDZlb7cAzAFUg4xMjcuMC4wLjI6ODUwM1gXYEpqAIoBEBIDZGMxGgkKBGV1LTESAWGSAQ8xMjcuMC4wLjIyOjg1MDM=";

    [Fact]
    public void Token_of_Consul_is_read_and_written_again_with_the_same_bytes()
    {
        var token = PeeringToken.Decode(Token).Value;

        Assert.Null(token.Fault());
        Assert.Equal(["127.0.0.22:8503"], token.ManualServerAddresses);
        Assert.Equal(Token, token.Encode());
    }

    [Theory]
    [InlineData("{'PeerID':'x'}", "peering token server addresses value is empty")]
    [InlineData("{'ServerAddresses':['a']}", "a is not a valid peering server address")]
    [InlineData("{'ServerAddresses':['a:0']}", "a:0 is not a valid peering server address")]
    [InlineData("{'ServerAddresses':['::1:80']}", "::1:80 is not a valid peering server address")]
    [InlineData("{'ManualServerAddresses':['a:65536']}", "a:65536 is not a valid peering server address")]
    [InlineData("{'ServerAddresses':['a:1'],'CA':['x']}", "peering token server name value is empty")]
    [InlineData("{'ServerAddresses':['a:1']}", "peering token peer ID value is empty")]
    [InlineData("{'ServerAddresses':['[::1]:80'],'PeerID':'x','Newer':1}", null)]
    public void Peering_token_must_contain_a_server_address(string json, string? fault)
    {
        var text = Convert.ToBase64String(Encoding.UTF8.GetBytes(json.Replace('\'', '"')));

        Assert.Equal(fault, PeeringToken.Decode(text).Value.Fault());
    }

    [Fact]
    [FuzzTarget(typeof(PeeringToken))]
    public void Broken_token_is_an_error_and_no_exception() =>
        DecoderFuzz.Run<JsonFormatException>(
            [Convert.FromBase64String(Token)],
            static bytes =>
            {
                if (!PeeringToken.Decode(Convert.ToBase64String(bytes)).TryGet(out var token, out var error))
                {
                    throw new JsonFormatException(error.Text);
                }

                token.Fault();
            }
        );

    [Theory]
    [InlineData(Active, "ACTIVE", true)]
    [InlineData(Deleting, "DELETING", false)]
    public void Peering_of_Consul_keeps_its_bytes_through_the_record(string recorded, string state, bool isActive)
    {
        var record = Peering.Parser.ParseFrom(Convert.FromBase64String(recorded)).ToRecord();

        Assert.Equal((state, isActive, true), (record.State, record.IsActive, record.IsDialer));
        Assert.Equal(recorded, record.ToMessage().ToByteString().ToBase64());
    }
}
